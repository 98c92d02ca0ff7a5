package dev.covey.master.guests.images;

import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * Starts an operation that pulls an image from a registry.
 *
 * @param id that the operation will have
 * @param image the name of the image
 * @param reference as {@code docker pull} takes it; without a tag or a digest it is the latest
 * @param login id or name of the secret with the registry's user and password; empty for none
 * @param node id or name of the worker that gets it; empty for any
 * @param lacksContent whether the image exists, and only its content is missing
 */
public record StartPull(String id, String image, String reference, String login, String node, boolean lacksContent)
        implements Command {

    /** The type of operation. */
    public static final String TYPE = "image-pull";

    /** The ids of the secret and of the worker may be empty. The role is that of the caller. */
    record Parameters(String image, String reference, String login, String node, AccessRole role) {

        /** Returns the host of the registry, as container engines read a reference; empty for their default one. */
        Optional<String> registry() {
            String first = reference.split("/", 2)[0];
            return Optional.of(first)
                    .filter(_ -> reference.contains("/") && first.matches(".*[.:].*|localhost"))
                    .map(host -> host.replaceFirst(":[0-9]+$", ""));
        }
    }

    private static final int LONGEST = 512;

    public StartPull {
        FieldChecks.name("name", image);
        FieldChecks.that(
                reference.length() <= LONGEST && reference.matches("[A-Za-z0-9][A-Za-z0-9._:/@\\[\\]-]*"),
                "reference",
                "an image such as docker.io/library/nginx:stable",
                reference);
        reference = tagged(reference);
    }

    /** Adds the default tag; without one Docker would pull all tags. */
    private static String tagged(String reference) {
        String last = reference.substring(reference.lastIndexOf('/') + 1);
        return last.contains(":") || last.contains("@") ? reference : reference + ":latest";
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "pull";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        context.actor().require(TokenScope.Verb.CREATE, GuestKinds.IMAGE.plural());
        if (!lacksContent) {
            ImageChecks.expectFree(context.resources(), image);
        }
        String worker = node.isEmpty()
                ? ""
                : context.resources().find(CoreKinds.NODE, node).id();
        Parameters parameters = new Parameters(
                image,
                reference,
                loginId(context.resources()),
                worker,
                context.actor().permission());
        return new StartOperation(id, TYPE, image, parameters).plan(context);
    }

    private String loginId(Resources resources) {
        if (login.isEmpty()) {
            return "";
        }
        var secret = SecretBindings.find(resources, "login", login);
        FieldChecks.require(
                !secret.spec().user().isEmpty(),
                "login",
                "must be a secret with a user name. Set one with 'covey secret update --user'.");
        return secret.id();
    }
}
