package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;

/** Webhooks, the HTTP receivers of events. Each has its own filter, secret and state of delivery. */
public record WebhookKind(StoreSealer seals) {
    /** The prefix of the rows that say when a test was delivered. */
    static final String TESTS = "e/webhook-test/";

    /** Returns the declaration. */
    public ResourceKind<WebhookSpec, NoStatus> declare() {
        return ResourceKind.of(CoreKinds.WEBHOOK, WebhookView.class, WebhookView::of)
                .settings(ResourceSettings.within(
                                WebhookSettings.class, WebhookSpec::settings, WebhookSpec::withSettings, this::create)
                        .completing(this::retarget)
                        .check((_, change) -> checkCount(change)))
                .afterCreation("Try it with: covey webhook test %s")
                .delete("Deletes a webhook, and the messages that wait for it.")
                .columns(
                        "Manages the webhooks and Telegram chats that receive events.",
                        Column.of("Host", "host"),
                        Column.of("Telegram chat", "telegramChat").detail(),
                        Column.text("Receives", "[{events:events/} from {severity}][ {audit:audit/}][ {users:users/}]"),
                        Column.of("Shop format", "shopFormat").detail(),
                        Column.of("Types", "types").orElse("all").detail(),
                        Column.of("Delivered", "delivery.deliveredAt", ValueFormat.DATE),
                        Column.of("Failures", "delivery.failures"),
                        Column.of("Waiting user events", "delivery.waitingUserEvents")
                                .detail(),
                        Column.of("Error", "delivery.error"));
    }

    /** Returns the endpoint that sends a test message. */
    public static ApiEndpoint test(CommandExecutor executor, WebhookSender sender) {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                ApiEndpoint.SELF + "/webhooks/{webhook}:test",
                AccessLevel.ADMIN,
                EndpointDoc.reads(
                        "webhooks", "Sends a test event and returns the webhook's response.", WebhookAnswerView.class),
                call -> {
                    Resources resources = executor.reader().local();
                    String id = resources
                            .find(CoreKinds.WEBHOOK, call.variable("webhook"))
                            .id();
                    call.endDryRun("A test event is sent.");
                    String text = "%s asked for this test."
                            .formatted(call.caller().actor().name());
                    var message = new WebhookMessage(
                            "test-" + call.requestId(),
                            executor.live().time().instant(),
                            new EventSpec(EventSpec.Severity.NOTICE, "test", "", text));
                    try {
                        String answer = sender.sendTest(resources, new WebhookEffect(id, message));
                        var _ = executor.execute(call, noteTest(id));
                        return ApiResponse.json(new WebhookAnswerView(answer));
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new ProblemException(new Problem.Unknown(call.requestId()));
                    }
                });
    }

    private static Command noteTest(String id) {
        return new KindCommand(CoreKinds.WEBHOOK, "update", "webhook.test", context -> {
            var webhook = context.resources().require(CoreKinds.WEBHOOK, id);
            var delivered = NotificationCursor.after("", context.now()).accepted(context.now(), Duration.ZERO);
            return CommandPlan.of(
                    context.newTransaction().put(TESTS + id, delivered), webhook.key(), "name " + webhook.name());
        });
    }

    /** The receiver's reply to a test. */
    record WebhookAnswerView(String answer) {}

    private WebhookSpec create(WebhookSettings settings, ResourceChange change) {
        FieldChecks.require(settings.url().isPresent() || settings.sendsToTelegram(), "url", "is required.");
        FieldChecks.require(
                settings.secret().isPresent(),
                "secret",
                settings.sendsToTelegram() ? "is required: it holds the bot's token." : "is required.");
        String url = settings.url().orElse(TelegramSender.DEFAULT_API);
        return sealed(settings, target(settings, url, settings.secret().orElseThrow()), change);
    }

    private static WebhookTarget target(WebhookSettings settings, String url, String secret) {
        return settings.sendsToTelegram() ? WebhookTarget.ofBot(url, secret) : WebhookTarget.of(url, secret);
    }

    /** Takes a new URL or secret out of the settings. The same values change nothing. */
    private WebhookSpec retarget(WebhookSpec spec, ResourceChange change) {
        WebhookSettings given = spec.settings();
        WebhookTarget old = WebhookTarget.opened(seals.open(change.key().specRow(), spec.target()));
        FieldChecks.require(
                old.isBot() == given.sendsToTelegram(),
                "telegramChat",
                "cannot be added to a webhook or removed from it. Create another webhook.");
        WebhookTarget next = target(
                given, given.url().orElse(old.url().toString()), given.secret().orElse(old.secret()));
        FieldChecks.require(
                given.shopFormat() != ShopSettings.ShopApi.MARZBAN
                        || next.url().equals(old.url())
                        || given.secret().isPresent(),
                "secret",
                "is required again when the URL changes, because Marzban's format sends it along.");
        // Unlike a signing secret, a token is sent to the URL, so a new URL would reveal the stored token.
        FieldChecks.require(
                !old.isBot() || next.url().equals(old.url()) || given.secret().isPresent(),
                "secret",
                "is required again when the address of the Bot API changes.");
        return next.sealable().equals(old.sealable())
                ? spec.withSettings(given.withoutTarget())
                : sealed(given, next, change);
    }

    private WebhookSpec sealed(WebhookSettings settings, WebhookTarget target, ResourceChange change) {
        return new WebhookSpec(
                settings.withoutTarget(), target.host(), seals.seal(change.key().specRow(), target.sealable()));
    }

    private static void checkCount(ResourceChange change) {
        var ids = change.resources().view().ids(CoreKinds.WEBHOOK);
        if (ids.size() >= WebhookSpec.MAX_WEBHOOKS && !ids.contains(change.key().id())) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_webhooks",
                    "A cluster can have %d webhooks. Delete one first.".formatted(WebhookSpec.MAX_WEBHOOKS)));
        }
        change.builder().expectUnchanged(Key.specPrefix(CoreKinds.WEBHOOK));
    }
}
