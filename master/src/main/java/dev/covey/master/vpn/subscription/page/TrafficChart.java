package dev.covey.master.vpn.subscription.page;

import static dev.covey.master.vpn.subscription.page.SubscriptionPage.escaped;

import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.AmountFormatter;
import dev.covey.model.language.MessageCatalog;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Renders a user's traffic by day as SVG bars, and as a list for touch screens and screen readers. */
final class TrafficChart {
    private static final int HEIGHT = 80;
    private static final int DAY_WIDTH = 10;

    private TrafficChart() {}

    /** Returns a section of the page; empty without traffic. */
    static String html(List<AccountDetails.DailyTraffic> days, MessageCatalog messages) {
        LongSummaryStatistics all =
                days.stream().mapToLong(AccountDetails.DailyTraffic::bytes).summaryStatistics();
        if (all.getSum() == 0) {
            return "";
        }
        StringBuilder bars = new StringBuilder();
        StringBuilder list = new StringBuilder();
        for (int i = 0; i < days.size(); i++) {
            var each = days.get(i);
            if (each.bytes() > 0) {
                String amount = escaped(AmountFormatter.bytes(each.bytes(), messages));
                long height = (long) Math.ceil((double) HEIGHT * each.bytes() / all.getMax());
                bars.append("<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"><title>%s: %s</title></rect>"
                        .formatted(i * DAY_WIDTH + 1, HEIGHT - height, DAY_WIDTH - 2, height, each.day(), amount));
                list.insert(0, "<dt>%s</dt><dd>%s</dd>".formatted(each.day(), amount));
            }
        }
        return """
                <section>
                <h2>%s</h2>
                <svg class="bars" viewBox="0 0 %s %s" aria-hidden="true">%s</svg>
                <p class="axis" dir="ltr"><span>%s</span><span dir="auto">%s</span><span>%s</span></p>
                <details><summary>%s</summary><dl>%s</dl></details>
                </section>
                """.formatted(
                escaped(messages.text("chart.title", AmountFormatter.bytes(all.getSum(), messages), days.size())),
                days.size() * DAY_WIDTH,
                HEIGHT,
                bars,
                days.getFirst().day(),
                escaped(messages.text("chart.peak", AmountFormatter.bytes(all.getMax(), messages))),
                days.getLast().day(),
                escaped(messages.text("chart.days")),
                list);
    }
}
