package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.json.Json;
import dev.covey.model.json.RowCodec;
import dev.covey.model.vpn.ImportedAccount;
import dev.covey.model.vpn.PanelSpec;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Plans the import of one user. The settings are written by the same code as any other change to a user, so the same
 * rules apply. Single-use.
 */
final class UserImport {
    private static final int DIGEST_LENGTH = 7;

    private final ImportUserRequest request;
    private final CommandContext context;
    private final Resources resources;
    private final StoreSealer seals;
    private final Resource<PanelSpec, NoStatus> panel;
    private final PanelIndex index;
    private final PendingChanges pending;
    private final TransactionBuilder rows;

    /** The digest of each setting in the request, by its name. */
    private final Map<String, String> settingDigests = new LinkedHashMap<>();

    UserImport(ImportUserRequest request, CommandContext context, StoreSealer seals) {
        this.request = request;
        this.context = context;
        this.resources = context.resources();
        this.seals = seals;
        this.panel = resources.find(VpnKinds.PANEL, request.panel());
        this.index = new PanelIndex(resources, panel, seals::open);
        this.pending = new PendingChanges(resources.view());
        this.rows = new TransactionBuilder(pending);
        request.settings()
                .ifPresent(all -> all.forEachEntry((field, value) -> settingDigests.put(field, digest(field, value))));
    }

    CommandPlan plan(String name, ResourceKind<UserSpec, UserStatus> users) {
        String idRow = PanelIndex.userRow(panel.id(), request.id());
        Optional<Resource<UserSpec, UserStatus>> known =
                resources.view().get(idRow).map(this::existing);
        Optional<ImportedAccount> before = known.flatMap(user -> user.spec().imported());
        String digests = before.map(ImportedAccount::digests).orElse("");
        ObjectNode settings = changedSettings(digests);
        Resource<UserSpec, UserStatus> user;
        if (known.isEmpty()) {
            user = write(users.part("create", WriteRequest.of("", settings.put("name", name))));
            rows.put(idRow, Json.utf8(user.id()));
        } else {
            user = settings.isEmpty()
                    ? known.get()
                    : write(users.part("update", WriteRequest.of(known.get().id(), settings)));
        }
        List<DeviceInfo> devices =
                devices().filter(device -> !digests.contains(device.id())).toList();
        if (!devices.isEmpty()) {
            UserDevices.addAll(rows, pending, user.id(), devices, context.now());
        }
        ImportedAccount account = account(user, before);
        UserSpec spec =
                user.spec().withUsageOffset(offset(user.spec(), account)).withImported(Optional.of(account));
        if (known.isEmpty()) {
            rows.put(user.key().specRow(), RowCodec.spec(user.meta(), spec, Optional.empty()));
        } else if (!spec.equals(user.spec())) {
            rows.update(user, spec);
        }
        if (!rows.isEmpty()) {
            // One counter orders all imports, which saves a condition for each row of the index.
            rows.expect(panel.key().specRow(), panel.revision()).nextNumber("import", 1);
        }
        pending.add(rows.conditions(), rows.changes());
        return CommandPlan.of(
                context.newTransaction().addAll(pending.conditions(), pending.changes()),
                user.key(),
                "name " + user.name() + ", panel " + panel.name());
    }

    private Resource<UserSpec, UserStatus> existing(StoreRow row) {
        return resources
                .get(VpnKinds.USER, PanelIndex.text(row))
                .filter(user -> user.spec().imported().isPresent())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "user_deleted", "This user was imported before and then deleted in Covey, and stays deleted."));
    }

    private Resource<UserSpec, UserStatus> write(Command command) {
        CommandPlan plan = context.planPart(command);
        pending.add(plan.builder().conditions(), plan.builder().changes());
        return resources.at(pending).require(VpnKinds.USER, plan.subject().id());
    }

    private Stream<DeviceInfo> devices() {
        return request.devices().orElse(List.of()).stream().map(ImportUserRequest.ImportedDevice::info);
    }

    private ObjectNode changedSettings(String digests) {
        ObjectNode changed = Json.object();
        settingDigests.forEach((field, digest) -> {
            if (!digests.contains(digest)) {
                changed.set(field, request.settings().orElseThrow().get(field));
            }
        });
        return changed;
    }

    private static String digest(String field, JsonNode value) {
        return PanelIndex.digest(Json.utf8(field), Json.bytes(value)).substring(0, DIGEST_LENGTH);
    }

    /** Adds the panel's new traffic. If the panel has reset its count, its earlier traffic no longer counts. */
    private static long offset(UserSpec user, ImportedAccount account) {
        long before =
                user.imported().map(last -> last.upBytes() + last.downBytes()).orElse(0L);
        long now = account.upBytes() + account.downBytes();
        return now >= before ? user.usedOffsetBytes() - (now - before) : Math.max(0, user.usedOffsetBytes()) - now;
    }

    private ImportedAccount account(Resource<UserSpec, UserStatus> user, Optional<ImportedAccount> before) {
        LinkIdentity link = request.link()
                .map(given -> given.usedBy(panel.spec().software()))
                .orElse(LinkIdentity.NONE);
        List<ImportedSecret> secrets = secrets();
        return new ImportedAccount(
                panel.id(),
                request.id(),
                request.upBytes().orElse(0L),
                request.downBytes().orElse(0L),
                Stream.concat(settingDigests.values().stream(), devices().map(DeviceInfo::id))
                        .sorted()
                        .collect(Collectors.joining()),
                part(
                        user.key(),
                        before.map(ImportedAccount::link),
                        link,
                        link.terms().isEmpty() ? 0 : 1,
                        () -> claimLink(user.id(), link)),
                part(
                        user.key(),
                        before.map(ImportedAccount::secrets),
                        secrets,
                        secrets.size(),
                        () -> claimSecrets(user.id(), secrets)));
    }

    /** Keeps a part that is retired or unchanged. Otherwise it claims and seals the new content. */
    private ImportedAccount.Part part(
            Key user, Optional<ImportedAccount.Part> before, Object content, int count, Runnable claim) {
        Optional<SealedSecret> held = before.flatMap(ImportedAccount.Part::sealed);
        Optional<SealedSecret> sealed = Optional.of(seals.sealUnlessHeld(user.specRow(), Json.text(content), held));
        if (before.isPresent() && (held.isEmpty() || held.equals(sealed))) {
            return before.get();
        }
        claim.run();
        return new ImportedAccount.Part(
                sealed, count, before.map(part -> part.version() + 1).orElse(0));
    }

    /** Resolves the routes, and merges the secrets that differ only in them. */
    private List<ImportedSecret> secrets() {
        Map<String, ImportedSecret> merged = new TreeMap<>();
        for (ImportedSecret given : request.secrets().orElse(List.of())) {

            merged.merge(
                    given.identity() + " " + given.flow().orElse(""),
                    given.on(given.routes().stream()
                            .map(route -> resources.find(VpnKinds.ROUTE, route).id())
                            .toList()),
                    (one, other) -> one.on(Stream.concat(one.routes().stream(), other.routes().stream())
                            .toList()));
        }
        return List.copyOf(merged.values());
    }

    private void claimLink(String user, LinkIdentity link) {
        for (String term : link.terms()) {
            claim(
                    term,
                    user,
                    "link",
                    other -> LinkIdentity.of(other, seals::open).terms().contains(term));
        }
    }

    private void claimSecrets(String user, List<ImportedSecret> secrets) {
        for (ImportedSecret secret : secrets) {
            FieldChecks.require(
                    secrets.stream().noneMatch(other -> !other.equals(secret) && other.collidesWith(secret)),
                    "secrets",
                    "cannot have one UUID with two flows on one route.");
            claim(
                    secret.identity(),
                    user,
                    "secret",
                    other -> ImportedSecret.of(other, seals::open).stream().anyMatch(secret::collidesWith));
            secret.routes().forEach(this::claimRoute);
        }
    }

    private void claim(String term, String user, String what, Predicate<Resource<UserSpec, UserStatus>> holds) {
        var others = index.find(term).stream()
                .filter(other -> !other.id().equals(user))
                .toList();
        others.stream().filter(holds).findFirst().ifPresent(other -> {
            throw CommandPreconditions.conflict(
                    what + "_taken",
                    "User '%s' has the same %s. Change one of the two in the panel, and import again."
                            .formatted(other.name(), what));
        });
        rows.put(index.put(term, user, others));
    }

    /** Each panel has its own index, so equal secrets of two panels on one route would go unnoticed. */
    private void claimRoute(String route) {
        UnaryOperator<String> row = owner -> PanelIndex.routeRow(owner, route);
        if (resources.view().get(row.apply(panel.id())).isPresent()) {
            return;
        }
        for (Resource<PanelSpec, NoStatus> other : resources.list(VpnKinds.PANEL)) {
            if (resources.view().get(row.apply(other.id())).isPresent()) {
                throw CommandPreconditions.conflict(
                        "route_taken",
                        "Route '%s' has the secrets of panel '%s'. Give each panel its own routes."
                                .formatted(
                                        resources.require(VpnKinds.ROUTE, route).name(), other.name()));
            }
        }
        rows.put(row.apply(panel.id()), Json.utf8(route));
    }
}
