package dev.covey.master.platform.command;

import dev.covey.model.AccessRole;
import dev.covey.model.AuditSpec;
import dev.covey.model.FieldChecks;

/**
 * The identity and role under which a command runs and is audited.
 *
 * @param name such as {@code admin:anna}, {@code token:ci} or {@code root@NODE}
 */
public record CommandActor(String name, AccessRole permission) {

    public CommandActor {
        FieldChecks.text("actor", name, 1, AuditSpec.MAX_ACTOR);
    }
}
