package dev.covey.agent.vpn.xray;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.xray.v1.AddInboundRequest;
import dev.covey.agent.vpn.xray.v1.AddOutboundRequest;
import dev.covey.agent.vpn.xray.v1.AddRuleRequest;
import dev.covey.agent.vpn.xray.v1.AddUserOperation;
import dev.covey.agent.vpn.xray.v1.AlterInboundRequest;
import dev.covey.agent.vpn.xray.v1.Core;
import dev.covey.agent.vpn.xray.v1.GetInboundUserRequest;
import dev.covey.agent.vpn.xray.v1.HandlerServiceGrpc;
import dev.covey.agent.vpn.xray.v1.ListInboundsRequest;
import dev.covey.agent.vpn.xray.v1.ListOutboundsRequest;
import dev.covey.agent.vpn.xray.v1.ListRuleItem;
import dev.covey.agent.vpn.xray.v1.ListRuleRequest;
import dev.covey.agent.vpn.xray.v1.QueryStatsRequest;
import dev.covey.agent.vpn.xray.v1.RemoveInboundRequest;
import dev.covey.agent.vpn.xray.v1.RemoveOutboundRequest;
import dev.covey.agent.vpn.xray.v1.RemoveRuleRequest;
import dev.covey.agent.vpn.xray.v1.RemoveUserOperation;
import dev.covey.agent.vpn.xray.v1.RoutingServiceGrpc;
import dev.covey.agent.vpn.xray.v1.Stat;
import dev.covey.agent.vpn.xray.v1.StatsServiceGrpc;
import dev.covey.agent.vpn.xray.v1.TypedMessage;
import dev.covey.agent.vpn.xray.v1.User;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A gRPC client for one running Xray core. Calls are idempotent even where Xray's are not. Blocking and thread-safe.
 */
final class CoreApi implements AutoCloseable {

    private static final long SECONDS = 10;
    private static final int MAX_BYTES = 256 << 20;
    private static final int MAX_AT_ONCE = 20_000;

    private final ManagedChannel channel;

    CoreApi(Path socket, EventLoopGroup group, Executor executor) {
        channel = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioDomainSocketChannel.class)
                .eventLoopGroup(group)
                .executor(executor)
                .overrideAuthority("core")
                // gRPC sets it on every channel, but a local socket does not have it.
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                // A fixed window saves the ping with which gRPC measures the connection after each answer.
                .flowControlWindow(1 << 20)
                .usePlaintext()
                .maxInboundMessageSize(MAX_BYTES)
                .build();
    }

    boolean isReady() {
        try {
            ListInboundsRequest request =
                    ListInboundsRequest.newBuilder().setIsOnlyTags(true).build();
            var _ = HandlerServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.SECONDS)
                    .listInbounds(request);
            return true;
        } catch (StatusRuntimeException e) {
            // Without this, a refused first attempt would be tried again only after a second.
            channel.resetConnectBackoff();
            return false;
        }
    }

    /** Returns the tags of all inbounds, including the core's internal ones. */
    Set<String> tags() throws DriverException {
        ListInboundsRequest request =
                ListInboundsRequest.newBuilder().setIsOnlyTags(true).build();
        Set<String> tags = new HashSet<>();
        call("list inbounds", () -> handlers().listInbounds(request))
                .getInboundsList()
                .forEach(inbound -> tags.add(inbound.getTag()));
        return tags;
    }

    /** Returns an inbound's credentials by user number. */
    Map<Long, String> users(String tag) throws DriverException {
        GetInboundUserRequest request =
                GetInboundUserRequest.newBuilder().setTag(tag).build();
        Map<Long, String> users = new HashMap<>();
        CoreAccounts accounts = CoreAccounts.of(tag);
        for (User user :
                call("list users", () -> handlers().getInboundUsers(request)).getUsersList()) {
            users.put(Long.parseLong(user.getEmail()), accounts.credential(user));
        }
        users.keySet().removeIf(VacantAccounts::isVacant);
        return users;
    }

    /** Returns the number of an inbound's accounts, including vacant ones. */
    long accountCount(String tag) throws DriverException {
        GetInboundUserRequest request =
                GetInboundUserRequest.newBuilder().setTag(tag).build();
        return call("count users", () -> handlers().getInboundUsersCount(request))
                .getCount();
    }

    /** Opens an inbound with its users. */
    void addInbound(Core.InboundHandlerConfig inbound, Map<Long, String> users) throws DriverException {
        CoreAccounts accounts = CoreAccounts.of(inbound.getTag());
        List<Map.Entry<Long, String>> all =
                List.copyOf(accounts.acceptable(users).entrySet());
        int first = Math.min(all.size(), MAX_AT_ONCE);

        // Protobuf merges concatenated messages, so the users can simply be appended.
        ByteString config = inbound.getProxySettings().getValue().concat(accounts.initial(all.subList(0, first)));
        Core.InboundHandlerConfig.Builder withUsers = inbound.toBuilder();
        withUsers.getProxySettingsBuilder().setValue(config);
        AddInboundRequest request =
                AddInboundRequest.newBuilder().setInbound(withUsers).build();
        try {
            call("open an inbound", () -> handlers().addInbound(request));
        } catch (DriverException e) {
            // The core keeps an inbound even if it could not listen.
            removeInbound(inbound.getTag());
            throw e;
        }
        Map<Long, String> rest = new HashMap<>();
        all.subList(first, all.size()).forEach(e -> rest.put(e.getKey(), e.getValue()));
        addUsers(inbound.getTag(), rest);
    }

    /** Closes an inbound's listener; harmless if there is none. */
    void removeInbound(String tag) throws DriverException {
        RemoveInboundRequest request =
                RemoveInboundRequest.newBuilder().setTag(tag).build();
        if (tags().contains(tag)) {
            call("close an inbound", () -> handlers().removeInbound(request));
        }
    }

    void addUsers(String tag, Map<Long, String> users) throws DriverException {
        BulkUserUpdate bulk = new BulkUserUpdate();
        CoreAccounts accounts = CoreAccounts.of(tag);
        accounts.acceptable(users)
                .forEach((number, credential) ->
                        bulk.alter(async(), number, addUser(tag, accounts.user(number, credential))));
        // An existing user may have a different credential.
        Set<Long> there = bulk.refusedAs("already exists");
        if (!there.isEmpty()) {
            removeUsers(tag, there);
            BulkUserUpdate again = new BulkUserUpdate();
            there.forEach(number ->
                    again.alter(async(), number, addUser(tag, accounts.user(number, users.getOrDefault(number, "")))));
            if (!again.refusedAs("already exists").isEmpty()) {
                throw new DriverException("The VPN core still has users that were removed.");
            }
        }
    }

    void removeUsers(String tag, Collection<Long> users) throws DriverException {
        BulkUserUpdate bulk = new BulkUserUpdate();
        users.forEach(number -> bulk.alter(async(), number, removeUser(tag, number)));
        var _ = bulk.refusedAs("not found");
    }

    /** Returns the tags of the routing rules that were added at run time, in order. */
    List<String> ruleTags() throws DriverException {
        return call("list routing rules", () -> routing().listRule(ListRuleRequest.getDefaultInstance()))
                .getRulesList()
                .stream()
                .map(ListRuleItem::getRuleTag)
                .filter(tag -> !tag.isEmpty())
                .toList();
    }

    void appendRules(TypedMessage rules) throws DriverException {
        AddRuleRequest request = AddRuleRequest.newBuilder()
                .setConfig(rules)
                .setShouldAppend(true)
                .build();
        call("add routing rules", () -> routing().addRule(request));
    }

    void removeRule(String tag) throws DriverException {
        RemoveRuleRequest request =
                RemoveRuleRequest.newBuilder().setRuleTag(tag).build();
        call("remove a routing rule", () -> routing().removeRule(request));
    }

    /** Returns the tags of all inbounds that this core has had. It keeps their counters. */
    List<String> tagsSinceStart() throws DriverException {
        QueryStatsRequest request =
                QueryStatsRequest.newBuilder().setPattern("inbound>>>").build();
        return call("read counters", () -> stats().withWaitForReady().queryStats(request)).getStatList().stream()
                .flatMap(stat -> CounterName.parse(stat.getName()).stream())
                .map(CounterName::owner)
                .distinct()
                .toList();
    }

    List<String> outboundTags() throws DriverException {
        return call("list outbounds", () -> handlers().listOutbounds(ListOutboundsRequest.getDefaultInstance()))
                .getOutboundsList()
                .stream()
                .map(Core.OutboundHandlerConfig::getTag)
                .toList();
    }

    /** Adds outbounds whose tags the core does not have yet. */
    void addOutbounds(List<Core.OutboundHandlerConfig> outbounds) throws DriverException {
        for (Core.OutboundHandlerConfig outbound : outbounds) {
            AddOutboundRequest request =
                    AddOutboundRequest.newBuilder().setOutbound(outbound).build();
            call("add an outbound", () -> handlers().addOutbound(request));
        }
    }

    void removeOutbound(String tag) throws DriverException {
        RemoveOutboundRequest request =
                RemoveOutboundRequest.newBuilder().setTag(tag).build();
        call("remove an outbound", () -> handlers().removeOutbound(request));
    }

    /** Returns all traffic counters. */
    List<Stat> counters() throws DriverException {
        QueryStatsRequest request =
                QueryStatsRequest.newBuilder().setPattern(">>>traffic>>>").build();
        return call("read counters", () -> stats().queryStats(request)).getStatList();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private HandlerServiceGrpc.HandlerServiceBlockingStub handlers() {
        return HandlerServiceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(SECONDS, TimeUnit.SECONDS);
    }

    private HandlerServiceGrpc.HandlerServiceStub async() {
        return HandlerServiceGrpc.newStub(channel).withWaitForReady().withDeadlineAfter(SECONDS, TimeUnit.SECONDS);
    }

    private StatsServiceGrpc.StatsServiceBlockingStub stats() {
        return StatsServiceGrpc.newBlockingStub(channel).withDeadlineAfter(SECONDS, TimeUnit.SECONDS);
    }

    private RoutingServiceGrpc.RoutingServiceBlockingStub routing() {
        return RoutingServiceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(SECONDS, TimeUnit.SECONDS);
    }

    private interface Call<T> {
        T run();
    }

    private static <T> T call(String what, Call<T> call) throws DriverException {
        try {
            return call.run();
        } catch (StatusRuntimeException e) {
            String detail = e.getStatus().getDescription();
            throw new DriverException(
                    "The VPN core failed to "
                            + what
                            + ": "
                            + (detail == null ? e.getStatus().getCode().name() : detail),
                    e);
        }
    }

    private static AlterInboundRequest addUser(String tag, User user) {
        return alter(
                tag,
                "xray.app.proxyman.command.AddUserOperation",
                AddUserOperation.newBuilder().setUser(user).build());
    }

    private static AlterInboundRequest removeUser(String tag, long number) {
        return alter(
                tag,
                "xray.app.proxyman.command.RemoveUserOperation",
                RemoveUserOperation.newBuilder().setEmail(Long.toString(number)).build());
    }

    private static AlterInboundRequest alter(String tag, String type, MessageLite operation) {
        return AlterInboundRequest.newBuilder()
                .setTag(tag)
                .setOperation(typed(type, operation))
                .build();
    }

    private static TypedMessage typed(String type, MessageLite message) {
        return TypedMessage.newBuilder()
                .setType(type)
                .setValue(message.toByteString())
                .build();
    }
}
