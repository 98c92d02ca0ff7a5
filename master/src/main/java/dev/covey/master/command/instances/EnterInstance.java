package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Moment;
import dev.covey.model.EventSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TimeOrderedIds;

/**
 * Records an event and an audit entry before a command is run in an instance.
 *
 * @param instance id or name
 * @param program what is run; never its arguments, which may be secrets
 */
public record EnterInstance(String instance, String program) implements Command {

    private static final int LONGEST = 100;

    /** Sanitizes and truncates the program name. */
    public EnterInstance {
        String plain = program.replaceAll("[^ -~]", "?");
        program = plain.substring(0, Math.min(plain.length(), LONGEST));
    }

    @Override
    public Kind kind() {
        return Kind.INSTANCE;
    }

    @Override
    public String verb() {
        return "enter";
    }

    @Override
    public Drafted draft(Moment moment) {
        Resource<InstanceSpec, InstanceStatus> in =
                moment.resources().find(Type.INSTANCE, instance);
        OnWorker.expect(in);
        EventSpec event =
                new EventSpec(
                        EventSpec.Severity.NOTICE,
                        "instance_entered",
                        in.key().toString(),
                        "%s runs %s in instance '%s'."
                                .formatted(moment.actor().name(), program, in.name()));
        return Drafted.of(
                moment.draft().event(TimeOrderedIds.id(moment.now(), moment.ids()), moment.now(), event),
                in.key(),
                "name %s, program %s".formatted(in.name(), program));
    }
}
