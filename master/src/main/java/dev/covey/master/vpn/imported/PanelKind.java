package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.vpn.subscription.format.SubscriptionFormat;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.PanelSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.RandomText;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.util.List;
import java.util.Optional;

/** Other VPN panels whose users were imported. */
public record PanelKind(StoreSealer seals) {
    private static final int MAX_PANELS = 64;

    /** A user's row can have tens of kilobytes. */
    private static final int USERS_A_STEP = 100;

    private static final int ROWS_A_STEP = 2000;

    /** Returns the declaration. */
    public ResourceKind<PanelSpec, NoStatus> declare() {
        return ResourceKind.of(VpnKinds.PANEL, PanelView.class, PanelView::of)
                .write("create", "Creates a panel. An import does this for you.", PanelRequest.class, write -> {
                    PanelRequest request = write.body(PanelRequest.class);
                    return new KindCommand(VpnKinds.PANEL, "create", context -> create(request, context));
                })
                .update(
                        "Changes how nodes serve a panel's imported subscription URLs.",
                        PanelRequest.class,
                        request -> (panel, change) -> update(panel, request, change))
                .delete("Ends a panel's imported subscription URLs and secrets. Its users stay.", PanelKind::delete)
                .columns(
                        "Manages imported VPN panels' subscription URLs and secrets.",
                        Column.of("Software", "software"),
                        Column.of("Enabled", "enabled"),
                        Column.of("Users", "users"),
                        Column.of("Imported URLs", "links"),
                        Column.of("URLs in use", "linksInUse"),
                        Column.of("Secrets", "secrets"),
                        Column.of("Secrets in use", "secretsInUse"),
                        Column.of("URLs", "urls").detail(),
                        Column.of("Answered by", "nodes").orElse("no node").detail(),
                        Column.of("Certificate expires", "certificateExpiresAt", ValueFormat.DATE)
                                .detail());
    }

    private CommandPlan create(PanelRequest request, CommandContext context) {
        FieldChecks.require(request.name().isPresent(), "name", "is required.");
        FieldChecks.require(request.software().isPresent(), "software", "is required.");
        FieldChecks.maxCount(
                "panels", context.resources().view().ids(VpnKinds.PANEL).size() + 1, MAX_PANELS);
        ResourceMeta meta = new LabelPatch(request.labels())
                .of(context.newMeta(request.name().orElseThrow()));
        var change = new ResourceChange(new Key(VpnKinds.PANEL, meta.id()), context, context.newTransaction());
        String row = change.key().specRow();
        var empty = new PanelSpec(
                request.software().orElseThrow(),
                true,
                List.of(),
                List.of(),
                seals.seal(row, ""),
                Optional.empty(),
                seals.seal(row, RandomText.of(context.ids()::secret, RandomText.LETTERS_AND_DIGITS, 32)));
        change.builder().create(meta, patched(empty, request, change));
        return change.plan("name " + meta.name());
    }

    private CommandPlan update(Resource<PanelSpec, NoStatus> panel, PanelRequest request, ResourceChange change) {
        ResourceMeta meta = new LabelPatch(request.labels())
                .of(panel.meta().named(request.name().orElse(panel.name())));
        PanelSpec next = patched(panel.spec(), request, change);
        if (!next.equals(panel.spec()) || !meta.equals(panel.meta())) {
            change.builder().update(panel, meta.next(), next);
        }
        return change.plan("name " + meta.name());
    }

    private PanelSpec patched(PanelSpec old, PanelRequest request, ResourceChange change) {
        FieldChecks.require(
                request.software().orElse(old.software()) == old.software(),
                "software",
                "cannot be changed. Create another panel instead.");
        String row = change.key().specRow();
        var next = new PanelSpec(
                old.software(),
                request.enabled().orElse(old.enabled()),
                request.urls().orElse(old.urls()),
                request.nodes()
                        .map(names -> names.stream()
                                .map(name -> change.resources()
                                        .find(CoreKinds.NODE, name)
                                        .id())
                                .toList())
                        .orElse(old.nodes()),
                request.signingSecrets()
                        .map(all ->
                                seals.sealUnlessHeld(row, String.join("\n", all), Optional.of(old.signingSecrets())))
                        .orElse(old.signingSecrets()),
                request.certificate().isPresent() ? certificate(old, request, row) : old.certificate(),
                old.indexKey());
        next.addresses().stream()
                .flatMap(url -> url.format().stream())
                .forEach(format -> FieldChecks.that(
                        SubscriptionFormat.of(format).isPresent(),
                        "urls",
                        "for one of the formats " + SubscriptionFormat.words(),
                        format));
        return next;
    }

    private Optional<PanelSpec.Certificate> certificate(PanelSpec old, PanelRequest request, String row) {
        return request.certificate().filter(chain -> !chain.isEmpty()).map(chain -> {
            String key = request.privateKey().orElseThrow();
            TlsCredentials read = CertificateFiles.read(chain, key);
            // Written anew, because the given text may hold the key as well.
            return new PanelSpec.Certificate(
                    PemCodec.text(read.chain()),
                    seals.sealUnlessHeld(row, key, old.certificate().map(PanelSpec.Certificate::key)),
                    read.certificate().getNotAfter().toInstant());
        });
    }

    /** Detaches the users, then deletes the index, then the panel. */
    private static CommandPlan delete(Resource<PanelSpec, NoStatus> panel, ResourceChange change) {
        TransactionBuilder builder = change.builder();
        PanelIndex.users(change.resources(), panel.id())
                .limit(USERS_A_STEP)
                .forEach(user -> builder.update(user, user.spec().withImported(Optional.empty()))
                        .delete(PanelIndex.userRow(
                                panel.id(), user.spec().imported().orElseThrow().id())));
        if (!builder.isEmpty()) {
            // The URLs end with the first step, so that this step is the one that needs a confirmation.
            if (!panel.spec().urls().isEmpty()) {
                builder.update(panel, panel.spec().withUrls(List.of()));
            }
            return change.plan("name " + panel.name()).partial();
        }
        String prefix = PanelIndex.prefix(panel.id());
        List<StoreRow> rows = change.resources().view().list(prefix, "", ROWS_A_STEP);
        rows.forEach(row -> builder.delete(row.key()));
        builder.expectUnchanged(prefix);
        return rows.size() < ROWS_A_STEP
                ? change.delete(panel)
                : change.plan("name " + panel.name()).partial();
    }
}
