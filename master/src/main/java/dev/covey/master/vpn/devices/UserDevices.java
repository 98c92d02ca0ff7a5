package dev.covey.master.vpn.devices;

import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The devices of one user, in the row {@code d/USER}. Users without devices have no row.
 *
 * @param devices oldest first
 */
@StoredAt(UserDevices.PREFIX)
public record UserDevices(List<KnownDevice> devices) {

    static final String PREFIX = "d/";
    private static final int MAX_DEVICES = 1000;

    /** Apps fetch every hour, which must not cause a write each time. */
    private static final Duration REFRESH_AFTER = Duration.ofDays(1);

    /** A device and when it fetched the subscription, in cluster time. */
    public record KnownDevice(DeviceInfo info, Instant firstSeenAt, Instant lastSeenAt) {
        boolean isOutdated(Instant now) {
            return lastSeenAt.plus(REFRESH_AFTER).isBefore(now);
        }
    }

    /** Copies the list. */
    public UserDevices {
        devices = List.copyOf(devices);
    }

    /** Reads the devices of the user with this id. */
    public static UserDevices of(StoreView view, String user) {
        return view.get(row(user))
                .map(row -> row.decode(UserDevices.class))
                .orElseGet(() -> new UserDevices(List.of()));
    }

    /** Plans to add those devices that are new, regardless of the user's limit. Call it once for a transaction. */
    public static void addAll(
            TransactionBuilder builder, StoreView view, String user, List<DeviceInfo> more, Instant now) {
        UserDevices all = of(view, user);
        for (DeviceInfo device : more) {
            all = all.find(device.id()).isPresent() ? all : all.seen(device, MAX_DEVICES, now);
        }
        all.write(builder, view, user);
    }

    /** Plans to forget all devices of a user. */
    public static void forgetAll(TransactionBuilder builder, StoreView view, String user) {
        new UserDevices(List.of()).write(builder, view, user);
    }

    /** Returns the ids of those that get the subscription: the oldest, if the limit was lowered. */
    public List<String> allowed(int limit) {
        return devices.stream().limit(limit).map(device -> device.info().id()).toList();
    }

    Optional<KnownDevice> find(String id) {
        return devices.stream().filter(device -> device.info().id().equals(id)).findFirst();
    }

    /** Returns the devices after a request of this one; equal if there is nothing to write. */
    UserDevices seen(DeviceInfo device, int limit, Instant now) {
        Instant second = now.truncatedTo(ChronoUnit.SECONDS);
        List<KnownDevice> next = new ArrayList<>(devices);
        Optional<KnownDevice> known = find(device.id());
        if (known.isEmpty() && devices.size() < limit) {
            next.add(new KnownDevice(device, second, second));
        }
        known.filter(old -> old.isOutdated(now))
                .ifPresent(old -> next.set(next.indexOf(old), new KnownDevice(device, old.firstSeenAt(), second)));
        return new UserDevices(next);
    }

    UserDevices without(KnownDevice gone) {
        return new UserDevices(
                devices.stream().filter(device -> !device.equals(gone)).toList());
    }

    void write(TransactionBuilder builder, StoreView view, String user) {
        builder.expect(row(user), view.get(row(user)).map(StoreRow::modRevision).orElse(0L));
        if (equals(of(view, user))) {
            return;
        }
        if (devices.isEmpty()) {
            builder.delete(row(user));
        } else {
            builder.put(row(user), this);
        }
    }

    private static String row(String user) {
        return PREFIX + user;
    }
}
