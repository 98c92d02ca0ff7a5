package dev.covey.agent.vpn.xray;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.covey.agent.vpn.xray.v1.Account;
import dev.covey.agent.vpn.xray.v1.InitialUsers;
import dev.covey.agent.vpn.xray.v1.SecretAccount;
import dev.covey.agent.vpn.xray.v1.TypedMessage;
import dev.covey.agent.vpn.xray.v1.User;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.wire.XrayOutbound;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts credentials to the core's users and back. An account of the wrong protocol would crash the core, so the
 * protocol and transport are always taken from the tag of the listener that gets the account.
 */
record CoreAccounts(ProtocolStack stack) {

    /** The ciphers of older Shadowsocks, at their numbers in the core. */
    private static final List<String> CIPHER_TYPES = List.of(
            "", "", "", "", "", "aes-128-gcm", "aes-256-gcm", "chacha20-ietf-poly1305", "xchacha20-ietf-poly1305");

    static CoreAccounts of(String tag) {
        return new CoreAccounts(CoreTag.parse(tag).map(CoreTag::stack).orElse(ProtocolStack.DEFAULT));
    }

    /** Returns the users whose accounts the core can take. */
    Map<Long, String> acceptable(Map<Long, String> users) {
        Map<Long, String> good = new HashMap<>(users);
        good.values().removeIf(credential -> !stack.accepts(stack.account(credential)));
        return good;
    }

    User user(long number, String credential) {
        VpnAccount account = stack.account(credential);
        MessageLite message = stack.protocol() == ProtocolStack.Protocol.VLESS
                ? Account.newBuilder()
                        .setId(account.secret())
                        .setFlow(account.flow())
                        .build()
                : SecretAccount.newBuilder()
                        .setSecret(account.secret())
                        .setCipherType(Math.max(0, CIPHER_TYPES.indexOf(account.cipher())))
                        .build();
        String suffix = switch (stack.protocol()) {
            case HYSTERIA2 -> ".account";
            case SHADOWSOCKS -> stack.legacy() ? "" : "_2022";
            case VLESS, VMESS, TROJAN -> "";
        };
        String type = "xray.proxy." + XrayOutbound.protocol(stack) + suffix + ".Account";
        return User.newBuilder()
                .setEmail(Long.toString(number))
                .setAccount(TypedMessage.newBuilder().setType(type).setValue(message.toByteString()))
                .build();
    }

    /** Returns the users as a part of the listener's settings. */
    ByteString initial(List<Map.Entry<Long, String>> entries) {
        List<User> users = entries.stream()
                .map(each -> user(each.getKey(), each.getValue()))
                .toList();
        InitialUsers.Builder part = InitialUsers.newBuilder();
        return (stack.keyBytes() > 0 ? part.addAllShadowsocksUsers(users) : part.addAllUsers(users))
                .build()
                .toByteString();
    }

    String credential(User user) {
        try {
            if (stack.protocol() == ProtocolStack.Protocol.VLESS) {
                Account account = Account.parseFrom(user.getAccount().getValue());
                return stack.credential(new VpnAccount(account.getId(), account.getFlow(), ""));
            }
            SecretAccount account = SecretAccount.parseFrom(user.getAccount().getValue());
            String cipher = stack.keyBytes() > 0 ? stack.cipher() : CIPHER_TYPES.get(account.getCipherType());
            return stack.credential(new VpnAccount(account.getSecret(), "", cipher));
        } catch (InvalidProtocolBufferException e) {
            return "";
        }
    }
}
