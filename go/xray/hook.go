package main

import (
	"context"
	"errors"

	"github.com/xtls/xray-core/app/dispatcher"
	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/serial"
	"github.com/xtls/xray-core/core"
	"github.com/xtls/xray-core/features/dns"
	"github.com/xtls/xray-core/features/inbound"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/features/policy"
	"github.com/xtls/xray-core/features/routing"
	routed "github.com/xtls/xray-core/features/routing/session"
	"github.com/xtls/xray-core/features/stats"
	"github.com/xtls/xray-core/transport"
	"google.golang.org/protobuf/types/known/emptypb"
)

// checkedDispatcher is Xray's dispatcher, except that an invalid destination is an error. Xray's
// would panic, and a user of Shadowsocks 2022 can send such a destination in a UDP packet.
// It also decides how the name in a request is used for routing, and limits the speed of uploads.
type checkedDispatcher struct {
	dispatcher.DefaultDispatcher
	exits  *exits
	guard  *guard
	speeds *speedLimits
}

func (d *checkedDispatcher) Dispatch(
	ctx context.Context, to net.Destination,
) (*transport.Link, error) {
	if !to.IsValid() {
		return nil, errors.New("invalid destination")
	}
	ctx = withPause(withNameFallback(d.exits.withSniffing(ctx), to))
	link, err := d.DefaultDispatcher.Dispatch(ctx, to)
	if user, found := userOf(ctx); found && err == nil {
		link.Writer = limitedWriter{link.Writer, d.speeds.flow(ctx, user, up)}
		if to.Network == net.Network_TCP { // XUDP needs the pipe itself
			link.Reader = newPausingReader(ctx, link.Reader)
		}
	}
	return link, err
}

func (d *checkedDispatcher) DispatchLink(
	ctx context.Context, to net.Destination, link *transport.Link,
) error {
	if !to.IsValid() {
		return errors.New("invalid destination")
	}
	identifyHysteriaUser(ctx)
	release := d.guard.takeStream(ctx, *link)
	if release == nil {
		return errOverloaded
	}
	defer release()
	routeByServerName(ctx, link, to)
	ctx = withPause(withNameFallback(d.exits.withSniffing(ctx), to))
	if user, found := userOf(ctx); found {
		link.Reader = &limitedReader{reader: link.Reader, flow: d.speeds.flow(ctx, user, up)}
	}
	return d.DefaultDispatcher.DispatchLink(ctx, to, link)
}

// Xray creates each of its parts from a message, by the message's type. This part has no settings.
func init() {
	common.Must(common.RegisterConfig(&emptypb.Empty{}, func(context.Context, any) (any, error) {
		return &checkedDispatcher{}, nil
	}))
}

// newTrackedInstance puts a tracker between Xray's dispatcher and its outbounds. Every TCP
// connection, multiplexed stream and UDP session of every protocol passes that point after its
// login and its routing.
func newTrackedInstance(
	config *core.Config, g *guard, report func(any),
) (*core.Instance, *tracker, error) {
	for i, part := range config.App {
		if part.Type == serial.GetMessageType(&dispatcher.Config{}) {
			config.App[i] = serial.ToTypedMessage(&emptypb.Empty{})
		}
	}
	instance, err := core.New(config)
	if err != nil {
		return nil, nil, err
	}
	e := &exits{
		instance:  instance,
		outbounds: instance.GetFeature(outbound.ManagerType()).(outbound.Manager),
		resolver:  instance.GetFeature(dns.ClientType()).(dns.Client),
	}
	e.configure(exitPolicy{})
	t := &tracker{
		exits:    e,
		guard:    g,
		accounts: newAccounts(instance.GetFeature(inbound.ManagerType()).(inbound.Manager)),
		report:   report,
		clients:  map[clientID]*client{},
		tunnels:  map[tunnel]clientID{},
	}
	d := instance.GetFeature(routing.DispatcherType()).(*checkedDispatcher)
	d.exits, d.guard, d.speeds = e, g, &t.speeds
	g.shortcuts.instance.Store(instance)
	router := exitRouter{instance.GetFeature(routing.RouterType()).(routing.Router), e}
	return instance, t, d.Init(
		&dispatcher.Config{},
		trackedOutbounds{e.outbounds, t, router},
		router,
		instance.GetFeature(policy.ManagerType()).(policy.Manager),
		instance.GetFeature(stats.ManagerType()).(stats.Manager))
}

type trackedOutbounds struct {
	outbound.Manager
	tracker *tracker
	router  routing.Router
}

func (m trackedOutbounds) GetHandler(tag string) outbound.Handler {
	return m.wrap(m.Manager.GetHandler(tag))
}

func (m trackedOutbounds) GetDefaultHandler() outbound.Handler {
	return m.wrap(m.Manager.GetDefaultHandler())
}

func (m trackedOutbounds) wrap(handler outbound.Handler) outbound.Handler {
	if handler == nil {
		return nil
	}
	return trackedOutbound{handler, m}
}

type trackedOutbound struct {
	outbound.Handler
	all trackedOutbounds
}

// Dispatch returns when the connection has ended.
func (h trackedOutbound) Dispatch(ctx context.Context, link *transport.Link) {
	t := h.all.tracker
	handler := t.exits.guard(h.Handler)
	if _, isUser := userOf(ctx); isUser && lastOutbound(ctx).Target.Network == net.Network_UDP {
		handler = udpRouter{handler, h.all}
	} else if needsLateName(ctx) {
		handler = h.all.routeByLateName(ctx, link, handler)
	}
	if handler == nil {
		interrupt(*link)
		return
	}
	t.serve(ctx, link, handler)
}

// userOf returns the account that has logged in, if any.
func userOf(ctx context.Context) (account string, found bool) {
	account = holderOf(ctx).account
	return account, account != ""
}

// route returns nil if no outbound takes the connection.
func (m trackedOutbounds) route(ctx context.Context) outbound.Handler {
	route, err := m.router.PickRoute(routed.AsRoutingContext(ctx))
	if err != nil {
		return m.tracker.exits.guard(m.Manager.GetDefaultHandler())
	}
	lastOutbound(ctx).Tag = route.GetOutboundTag()
	return m.tracker.exits.guard(m.Manager.GetHandler(route.GetOutboundTag()))
}
