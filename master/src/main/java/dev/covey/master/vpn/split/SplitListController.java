package dev.covey.master.vpn.split;

import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.SplitListSpec;
import dev.covey.model.vpn.SplitListStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Downloads a split list's sources when the list changes and when they are due. Its keys are the ids of lists. */
public final class SplitListController implements Controller {

    private static final Duration RETRY = Duration.ofMinutes(10);

    @Override
    public String name() {
        return "split-lists";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(VpnKinds.SPLIT_LIST));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.status(VpnKinds.SPLIT_LIST), ControllerOutput.rows(DownloadedList.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        Set<String> keys = new TreeSet<>(resources.view().ids(VpnKinds.SPLIT_LIST));
        resources.view().list(DownloadedList.PREFIX).forEach(row -> keys.add(row.id()));
        return keys;
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        var list = context.resources().get(VpnKinds.SPLIT_LIST, key);
        if (list.isPresent() && !list.get().spec().sources().isEmpty()) {
            return refresh(list.get(), context);
        }
        TransactionBuilder builder = context.newTransaction();
        context.view().get(DownloadedList.PREFIX + key).ifPresent(row -> builder.delete(row.key()));
        list.ifPresent(kept -> builder.status(kept.key(), SplitListStatus.NONE));
        return ReconcilePlan.of(builder, "the list has no sources");
    }

    private static ReconcilePlan refresh(Resource<SplitListSpec, SplitListStatus> list, ReconcileContext context) {
        SplitListStatus status = list.status().orElse(SplitListStatus.NONE);
        if (status.runningInEpoch().equals(context.epoch())) {
            return collect(list, status, context);
        }
        Duration wait = untilDue(list, status, context.time());
        if (wait.isPositive()) {
            return ReconcilePlan.later(wait);
        }
        SplitListStatus started = status.started(context.time(), list.meta().generation(), context.epoch());
        return ReconcilePlan.of(context.newTransaction().status(list.key(), started), "the sources are due")
                .with(download(list, started));
    }

    private static Duration untilDue(
            Resource<SplitListSpec, SplitListStatus> list, SplitListStatus status, Instant now) {
        Duration pause =
                status.error().isEmpty() ? Duration.ofMinutes(list.spec().refreshMinutes()) : RETRY;
        boolean current = status.observedGeneration() == list.meta().generation()
                && status.runningInEpoch().isEmpty();
        return status.attemptedAt()
                .filter(last -> current && !last.isAfter(now))
                .map(last -> Duration.between(now, last.plus(pause)))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    private static ReconcilePlan collect(
            Resource<SplitListSpec, SplitListStatus> list, SplitListStatus status, ReconcileContext context) {
        SplitListDownload download = download(list, status);
        TransactionBuilder builder = context.newTransaction();
        SplitListStatus next = status;
        for (EffectUpdate update : context.news()) {
            boolean ours = update.effect().id().equals(download.id());
            if (ours && update instanceof EffectUpdate.Done(var _, String result)) {
                DownloadedList found = Json.read(Json.utf8(result), DownloadedList.class);
                if (!DownloadedList.of(context.view(), list.id()).equals(Optional.of(found))) {
                    builder.put(DownloadedList.PREFIX + list.id(), Json.utf8(result));
                }
                next = status.succeeded(context.time(), found.entries(), found.skippedLines());
            } else if (ours && update instanceof EffectUpdate.Failed(var _, Problem problem)) {
                next = status.failed(problem.message());
            }
        }
        if (next.equals(status)) {
            return ReconcilePlan.NOTHING.with(download);
        }
        return ReconcilePlan.of(builder.status(list.key(), next), "the download has ended")
                .withRequeueAfter(untilDue(list, next, context.time()));
    }

    private static SplitListDownload download(Resource<SplitListSpec, SplitListStatus> list, SplitListStatus status) {
        return new SplitListDownload(
                "split-list %s %d".formatted(list.id(), status.observedGeneration()),
                list.key().statusRow(),
                list.spec().urls());
    }
}
