package dev.covey.master.vpn.assignments;

import dev.covey.master.vpn.imported.ImportedSecret;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.ImportedSecretItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserItem;
import java.util.ArrayList;
import java.util.List;

/** An imported secret of a user who may connect. Only the workers of its routes get it. */
record ImportedAssignment(UserItem user, long number, AccessGroupKey access, ImportedSecretItem secret, SetHash hash)
        implements AccountAssignment {
    /**
     * Returns the accounts on those routes that the user may still use.
     *
     * @param version of the secrets; each has new numbers, so that a secret never moves between two live accounts
     */
    static List<ImportedAssignment> of(UserAssignment user, List<ImportedSecret> secrets, long version) {
        List<String> allowed = user.access().routes();
        List<ImportedAssignment> accounts = new ArrayList<>();
        UserItem own =
                user.item("").getUser().toBuilder().clearNodeKey().clearRoutes().build();
        long slot = version * ImportedSecret.MAX_PER_USER;
        for (ImportedSecret secret : secrets) {
            long number = AccountNumbers.imported(user.number(), slot++);
            var access = new AccessGroupKey(secret.routes().stream()
                    .filter(route -> allowed.isEmpty() || allowed.contains(route))
                    .map(String::intern)
                    .toList());
            if (!access.routes().isEmpty()) {
                ImportedSecretItem sent = secret.toItem();
                accounts.add(
                        new ImportedAssignment(own, number, access, sent, SetHash.of(item(own, number, access, sent))));
            }
        }
        return List.copyOf(accounts);
    }

    private static Item item(UserItem user, long number, AccessGroupKey access, ImportedSecretItem secret) {
        return Item.newBuilder()
                .setKey(UserAssignment.key(number))
                .setUser(user.toBuilder()
                        .setNumber(number)
                        .addAllRoutes(access.routes())
                        .setImported(secret))
                .build();
    }

    @Override
    public Item item(String node) {
        return item(user, number, access, secret);
    }

    @Override
    public boolean allowed() {
        return true;
    }

    @Override
    public String toString() {
        return "ImportedAssignment[" + number + "]";
    }
}
