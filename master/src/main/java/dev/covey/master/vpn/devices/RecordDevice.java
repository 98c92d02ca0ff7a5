package dev.covey.master.vpn.devices;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;

/**
 * Adds a device if its user is below the device limit, or records that a known device is still in use.
 *
 * @param user the user's id
 * @param subscriptionHash the user's subscription hash at the time of the request, so that a revoked subscription URL
 *     cannot add a device
 */
public record RecordDevice(String user, String subscriptionHash, DeviceInfo device) {
    Command command() {
        return new Command() {
            @Override
            public Kind kind() {
                return VpnKinds.USER;
            }

            @Override
            public String verb() {
                return "record-device";
            }

            @Override
            public boolean isAudited() {
                return false;
            }

            @Override
            public CommandPlan plan(CommandContext context) {
                Resource<UserSpec, UserStatus> found = context.resources().require(VpnKinds.USER, user);
                StoreView view = context.resources().view();
                TransactionBuilder builder =
                        context.newTransaction().expect(found.key().specRow(), found.revision());
                found.spec()
                        .settings()
                        .deviceLimit()
                        .filter(_ -> found.spec().subscriptionHash().equals(subscriptionHash))
                        .ifPresent(limit -> UserDevices.of(view, user)
                                .seen(device, limit, context.now())
                                .write(builder, view, user));
                return CommandPlan.of(builder, found.key(), "device " + device.id());
            }
        };
    }
}
