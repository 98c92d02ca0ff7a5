package dev.covey.wire.link;

import dev.covey.model.net.HostPort;
import dev.covey.wire.v1.Frame;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Links to one host that can be cut with or without a word. */
final class FakeLinks implements MultipathClient.Dialer, AutoCloseable {

    private final AtomicReference<MultipathServer> host;
    private final Map<HostPort, Boolean> silent = new ConcurrentHashMap<>();
    private final List<Cable> cables = new CopyOnWriteArrayList<>();

    FakeLinks(MultipathServer host) {
        this.host = new AtomicReference<>(host);
    }

    /** What goes over a link is lost from now on, and nobody is told. */
    void silence(HostPort link) {
        silent.put(link, true);
    }

    void heal(HostPort link) {
        silent.remove(link);
    }

    /** The machine is started again: all connections are refused at once. */
    void replace(MultipathServer other) {
        host.set(other);
        cables.forEach(Cable::cut);
    }

    int opened() {
        return cables.size();
    }

    @Override
    public LinkStream dial(String node, HostPort address, LinkStream.FrameListener listener) {
        Cable cable = new Cable(address, listener);
        cables.add(cable);
        return cable.near;
    }

    @Override
    public void close() {
        cables.forEach(Cable::cut);
    }

    /** One connection: two directions, each with a thread that keeps the order. */
    private final class Cable {
        private final End near;
        private final End far;
        private final HostPort link;

        Cable(HostPort link, LinkStream.FrameListener dialling) {
            this.link = link;
            far = new End(dialling);
            near = new End(host.get().opened("dialler", far));
        }

        void cut() {
            near.close();
        }

        private final class End implements LinkStream {

            /** What is sent while another thread closes the stream is dropped, as on a real one. */
            private final ExecutorService order = new ThreadPoolExecutor(
                    1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new ThreadPoolExecutor.DiscardPolicy());

            private final LinkStream.FrameListener listener;

            End(LinkStream.FrameListener listener) {
                this.listener = listener;
            }

            @Override
            public void send(Frame frame) {
                if (!silent.containsKey(link)) {
                    order.execute(() -> listener.onFrame(frame));
                }
            }

            @Override
            public void close() {
                for (End end : List.of(near, far)) {
                    end.order.execute(end.listener::closed);
                    end.order.shutdown();
                }
            }
        }
    }
}
