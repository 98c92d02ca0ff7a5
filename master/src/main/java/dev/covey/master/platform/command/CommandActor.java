package dev.covey.master.platform.command;

import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResellerVisible;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;

/**
 * The identity and role under which a command runs and is audited.
 *
 * @param name such as {@code admin:anna}, {@code token:ci} or {@code root@NODE}
 * @param owner id of the administrator who is logged in or owns the token; empty for none
 * @param scope what its token is narrowed to
 */
public record CommandActor(String name, AccessRole permission, String owner, TokenScope scope) {

    public CommandActor {
        FieldChecks.text("actor", name, 1, AuditSpec.MAX_ACTOR);
    }

    /** Creates an actor that only its role limits. */
    public CommandActor(String name, AccessRole permission, String owner) {
        this(name, permission, owner, TokenScope.ALL);
    }

    /** Creates an actor that belongs to no administrator. */
    public CommandActor(String name, AccessRole permission) {
        this(name, permission, "");
    }

    /** Returns the actor for an administrator's session. */
    public static CommandActor of(Resource<AdminSpec, NoStatus> admin) {
        return new CommandActor("admin:" + admin.name(), admin.spec().role(), admin.id());
    }

    /** Returns whether it is confined to its own VPN users. */
    public boolean isReseller() {
        return permission == AccessRole.RESELLER;
    }

    /** Returns whether a resource exists for it. A reseller sees their users, and the plans and routes to give them. */
    public boolean sees(Resource<?, ?> resource) {
        return !resource.spec().inTrash()
                && (!isReseller()
                        || (resource.spec() instanceof ResellerVisible visible && visible.isVisibleTo(owner)));
    }

    /** Returns the resource with this id or name. One that it does not see is refused as a missing one is. */
    public <S extends ResourceSpec, T extends ResourceStatus> Resource<S, T> find(
            Resources resources, Type<S, T> type, String idOrName) {
        Resource<S, T> found = resources.find(type, idOrName);
        if (!sees(found)) {
            throw new ProblemException(new Problem.NotFound(type.kind(), idOrName));
        }
        return found;
    }

    /** Returns a copy that is narrowed to a scope. */
    public CommandActor within(TokenScope narrower) {
        return new CommandActor(name, permission, owner, narrower);
    }

    /**
     * Throws a forbidden problem unless its scope covers a verb.
     *
     * @param kind in the plural
     */
    public void require(TokenScope.Verb verb, String kind) {
        if (!scope.covers(kind, verb)) {
            throw new ProblemException(new Problem.Forbidden(
                    "token_scope",
                    "This token may not %s %s. Create one with a wider scope.".formatted(EnumNames.of(verb), kind)));
        }
    }

    /** Throws a forbidden problem if its token is limited to a project. */
    public void requireNoProjectLimit() {
        if (!scope.project().isEmpty()) {
            throw new ProblemException(new Problem.Forbidden(
                    "token_scope", "This token is limited to project '%s'.".formatted(scope.project())));
        }
    }

    /** Throws a forbidden problem unless its role includes this one. */
    public void require(AccessRole role) {
        if (!permission.includes(role)) {
            boolean viewer = permission == AccessRole.VIEWER;
            throw new ProblemException(new Problem.Forbidden(
                    viewer ? "viewer" : "insufficient_role",
                    "%s has %s. This requires the role %s%s."
                            .formatted(
                                    name,
                                    viewer ? "read-only access" : "the role " + EnumNames.of(permission),
                                    EnumNames.of(role),
                                    role == AccessRole.ADMIN ? "" : " or admin")));
        }
    }
}
