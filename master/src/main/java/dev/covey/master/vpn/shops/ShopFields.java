package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.vpn.UserStatus;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The fields of a shop's request. Bots in PHP send numbers as text, and an empty object as an empty list. */
record ShopFields(ObjectNode json) {
    static ShopFields of(ApiCall call) {
        return new ShopFields(call.request().json());
    }

    /** Returns whether the field is there, even as null. */
    boolean has(String name) {
        return json.has(name);
    }

    Optional<JsonNode> value(String name) {
        return json.optional(name).filter(value -> !value.isNull());
    }

    Optional<String> text(String name) {
        return value(name).map(value -> {
            FieldChecks.require(value.isValueNode(), name, "must be text.");
            return value.asString();
        });
    }

    String required(String name) {
        FieldChecks.require(text(name).isPresent(), name, "is required.");
        return text(name).orElseThrow();
    }

    /** Returns a number that is not negative, without its fraction. */
    Optional<Long> number(String name) {
        return value(name).map(value -> {
            String text = value.isNumber() && Math.abs(value.asDouble()) < 1e18
                    ? value.asDecimal().toPlainString()
                    : value.asString("");
            FieldChecks.require(
                    text.matches("[0-9]{1,18}(\\.[0-9]*)?"), name, "must be a number that is not negative.");
            return Long.parseLong(text.replaceFirst("\\..*", ""));
        });
    }

    /** Returns a time in ISO 8601, which is in UTC unless it has an offset. */
    Optional<Instant> time(String name) {
        return text(name).map(text -> {
            try {
                return DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneOffset.UTC).parse(text, Instant::from);
            } catch (DateTimeParseException e) {
                throw new ProblemException(new Problem.Invalid(name, "must be a time such as 2031-01-31T12:00:00Z."));
            }
        });
    }

    /** Returns the field {@code status}. Both panels name the states as the constants are named. */
    Optional<UserStatus.State> state() {
        return text("status")
                .map(word -> Stream.of(UserStatus.State.values())
                        .filter(state -> state.name().equalsIgnoreCase(word))
                        .findFirst()
                        .orElseThrow(() -> new ProblemException(
                                new Problem.Invalid("status", "must be a state such as active or disabled."))));
    }

    /** Refuses a feature that the user would pay for and not get. */
    void refuse(String name) {
        FieldChecks.require(value(name).isEmpty(), name, "is not supported by Covey.");
    }
}
