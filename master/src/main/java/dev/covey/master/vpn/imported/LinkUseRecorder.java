package dev.covey.master.vpn.imported;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Map;

/** Records, on any master, that a user has fetched an imported subscription URL. Thread-safe. */
public record LinkUseRecorder(CommandExecutor executor, BackgroundWriter writer) {

    private static final BackgroundWriter.Note USE = new BackgroundWriter.Note(
            "/v1/subscription-relay/imported-url",
            "For masters: records the use of an imported subscription URL.",
            body -> new RecordUse(body.path("user").asString("")));

    private record RecordUse(String user) implements Command {
        @Override
        public Kind kind() {
            return VpnKinds.USER;
        }

        @Override
        public String verb() {
            return "record-imported-url";
        }

        @Override
        public boolean isAudited() {
            return false;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            Resource<UserSpec, UserStatus> found = context.resources().require(VpnKinds.USER, user);
            TransactionBuilder builder =
                    context.newTransaction().expect(found.key().specRow(), found.revision());
            ImportedUse.LINK
                    .record(context.resources().view(), found.spec(), context.now())
                    .ifPresent(builder::put);
            return CommandPlan.of(builder, found.key(), "");
        }
    }

    /** Returns the endpoint that standbys call. */
    public ApiEndpoint endpoint() {
        return writer.endpoint(USE);
    }

    /** Starts a write unless a recent use is recorded. Never waits. */
    public void used(Resource<UserSpec, UserStatus> user) {
        if (ImportedUse.LINK
                .record(
                        executor.reader().local().view(),
                        user.spec(),
                        executor.live().time().instant())
                .isPresent()) {
            writer.start(USE, Map.of("user", user.id()));
        }
    }
}
