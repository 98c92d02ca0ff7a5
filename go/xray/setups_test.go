//go:build !race

package main

// The servers of differential_test.go. Covey's core gets the listeners and rules that the agent's
// classes ListenerConfig, PortFronts and RoutingRules would give it.

import (
	"crypto/ecdh"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"testing"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/protocol/tls/cert"
	"github.com/xtls/xray-core/core"
	"github.com/xtls/xray-core/infra/conf/serial"
)

type object = map[string]any

const (
	workerAddress  = "127.0.0.1"
	siteName       = "site.example"
	listedName     = "listed.example"
	blockedName    = "blocked.example"
	shadowsocksKey = "AAAAAAAAAAAAAAAAAAAAAA=="
)

// setup is one protocol with one feature.
type setup struct {
	protocol, feature string
	megabits          int
}

func (s setup) String() string {
	if s.megabits > 0 {
		return fmt.Sprintf("%s, %s, %d Mbit/s", s.protocol, s.feature, s.megabits)
	}
	return s.protocol + ", " + s.feature
}

// sources has the address that peers see, for each feature that changes it.
var sources = map[string]string{
	"SOCKS exit": "127.0.0.11", "HTTP exit": "127.0.0.12", "WireGuard exit": "127.0.0.13",
	"worker exit": "127.0.0.14", "address exit": "127.0.0.15", "chain": "127.0.0.14",
}

func (s setup) source() string {
	if source, found := sources[s.feature]; found {
		return source
	}
	return workerAddress
}

// xrayConfig collects the parts of one instance.
type xrayConfig struct{ inbounds, outbounds, rules []object }

func (c *xrayConfig) route(inbound string, match object, outbound string) {
	rule := object{"inboundTag": []string{inbound}, "outboundTag": outbound}
	maps.Copy(rule, match)
	c.rules = append(c.rules, rule)
}

func (c *xrayConfig) compile() *core.Config {
	return must(serial.LoadJSONConfig(strings.NewReader(string(must(json.Marshal(object{
		"log": object{"loglevel": "none"}, "dns": object{"hosts": names},
		"inbounds": c.inbounds, "outbounds": c.outbounds, "routing": object{"rules": c.rules},
	}))))))
}

func start(t *testing.T, instance *core.Instance) *core.Instance {
	if err := instance.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { instance.Close() })
	return instance
}

// lab has Covey's core, plain Xray with the same setups, the servers behind exits, and a client.
type lab struct {
	*testInternet
	covey, plain, beyond, client xrayConfig
	policy                       exitPolicy
	reality                      *ecdh.PrivateKey
	reserved                     []interface{ Close() error }
	core                         *tracker
	clients                      *core.Instance
}

func startLab(t *testing.T, setups []setup) *lab {
	l := &lab{testInternet: startInternet(t), reality: must(ecdh.X25519().GenerateKey(rand.Reader))}
	l.policy = exitPolicy{IdleSeconds: map[string]int{}}
	l.policy.Closed = []netip.Prefix{netip.MustParsePrefix("192.168.0.0/16")}
	l.addExits("covey", &l.covey)
	l.addExits("plain", &l.plain)
	megabits := map[int64]int{}
	for number, each := range setups {
		l.add(number+1, each)
		megabits[int64(number+1)] = each.megabits
	}
	for _, socket := range l.reserved {
		socket.Close()
	}
	start(t, must(core.New(l.beyond.compile())))
	start(t, must(core.New(l.plain.compile())))
	l.clients = start(t, must(core.New(l.client.compile())))
	// Xray's dialer uses the outbounds of the instance that was made last.
	instance, tracker, err := newTrackedInstance(l.covey.compile(), testGuard, func(any) {})
	l.core = must(tracker, err)
	l.core.exits.configure(l.policy)
	l.core.speeds.set(megabits)
	start(t, instance)
	return l
}

// port returns one that is free for TCP and UDP. Xray binds it with SO_REUSEPORT, so a TCP socket
// that does not listen can keep other processes off it until the test ends.
func (l *lab) port() int {
	const reusePort = 15 // Linux has SO_REUSEPORT, but the package syscall does not
	for {
		holder := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0))
		l.t.Cleanup(func() { syscall.Close(holder) })
		common.Must(syscall.Bind(holder, &syscall.SockaddrInet4{}))
		common.Must(syscall.SetsockoptInt(holder, syscall.SOL_SOCKET, reusePort, 1))
		port := must(syscall.Getsockname(holder)).(*syscall.SockaddrInet4).Port
		if socket, err := net.ListenPacket("udp", fmt.Sprint(":", port)); err == nil {
			l.reserved = append(l.reserved, socket)
			return port
		}
	}
}

// addExits gives a server its outbounds, each with a far end of its own.
func (l *lab) addExits(name string, server *xrayConfig) {
	exits := map[string]object{"address exit": {"protocol": "freedom", "sendThrough": sources["address exit"]}}
	exits["absent"] = object{"protocol": "freedom", "sendThrough": "192.0.2.77"}
	add := func(feature string, inbound, outbound object) {
		tag := name + " " + feature
		inbound["tag"], exits[feature] = tag, outbound
		l.beyond.inbounds = append(l.beyond.inbounds, inbound)
		l.beyond.outbounds = append(l.beyond.outbounds,
			object{"tag": tag, "protocol": "freedom", "sendThrough": sources[feature]})
		l.beyond.route(tag, nil, tag)
	}
	for feature, protocol := range map[string]string{"SOCKS exit": "socks", "HTTP exit": "http"} {
		port := l.port()
		add(feature,
			object{"protocol": protocol, "listen": "127.0.0.1", "port": port, "settings": object{"udp": true}},
			object{"protocol": protocol, "settings": object{"address": "127.0.0.1", "port": port}})
	}
	inbound, outbound := l.ends("Reality", "", l.port())
	add("worker exit", inbound, outbound)
	near, far, port := must(ecdh.X25519().GenerateKey(rand.Reader)), l.reality, l.port()
	key := base64.StdEncoding.EncodeToString
	add("WireGuard exit",
		object{"protocol": "wireguard", "listen": "127.0.0.1", "port": port, "settings": object{
			"secretKey": key(far.Bytes()), "peers": []object{{"publicKey": key(near.PublicKey().Bytes())}}}},
		object{"protocol": "wireguard", "settings": object{
			"secretKey": key(near.Bytes()), "address": []string{"10.9.0.2"}, "noKernelTun": true,
			"peers": []object{{"publicKey": key(far.PublicKey().Bytes()),
				"endpoint": fmt.Sprint("127.0.0.1:", port)}}}})
	server.outbounds = []object{
		{"tag": "block", "protocol": "blackhole"}, {"tag": directTag, "protocol": "freedom"},
		{"tag": "first only", "protocol": "freedom",
			"streamSettings": object{"sockopt": object{"dialerProxy": directTag}}},
		with(exits["worker exit"], "tag", "chain"),
	}
	for feature, outbound := range exits {
		server.outbounds = append(server.outbounds, with(outbound, "tag", exitTagPrefix+feature))
	}
}

func with(original object, key string, value any) object {
	changed := maps.Clone(original)
	changed[key] = value
	return changed
}

// add gives a setup to both servers. The client's outbounds are "covey N" and "plain N".
func (l *lab) add(number int, s setup) {
	for name, server := range map[string]*xrayConfig{"covey": &l.covey, "plain": &l.plain} {
		tag, account := fmt.Sprintf("%s/%d/1", name, number), ""
		if name == "covey" {
			account = fmt.Sprint(number)
		}
		inbound, outbound := l.ends(s.protocol, account, l.port())
		l.client.outbounds = append(l.client.outbounds, with(outbound, "tag", fmt.Sprint(name, " ", number)))
		usesExit := strings.HasSuffix(s.feature, "exit") || s.feature == "exit for a list"
		inbound["tag"], inbound["sniffing"] = tag, object{
			"enabled":      s.feature == "blocking" || usesExit && name == "plain",
			"destOverride": []string{"http", "tls", "quic"}, "routeOnly": true}
		server.inbounds = append(server.inbounds, inbound)
		if name == "covey" && s.protocol == "Reality" {
			l.addFronts(inbound, s.feature == "shared port")
		}
		if usesExit {
			l.policy.IdleSeconds[fmt.Sprint(number)] = 300
			server.route(tag, object{"ip": l.policy.Closed}, directTag)
		}
		switch s.feature {
		case "blocking":
			server.route(tag, object{"protocol": []string{"bittorrent"}}, "block")
			server.route(tag, object{"domain": []string{blockedName}}, "block")
		case "exit for a list":
			server.route(tag, object{"domain": []string{listedName}}, exitTagPrefix+"SOCKS exit")
		case "chain":
			server.route(tag, nil, "chain")
		case "no kernel filter":
			server.route(tag, object{"ip": l.policy.Closed}, "block")
			if name == "covey" {
				server.route(tag, nil, "first only")
			}
		default:
			if usesExit {
				server.route(tag, nil, exitTagPrefix+s.feature)
			}
		}
		server.route(tag, nil, directTag)
	}
}

// addFronts puts a relay before a Reality listener's site, and perhaps a splitter before its port.
func (l *lab) addFronts(inbound object, shared bool) {
	front := func(tag, address string, port any, to netip.AddrPort) {
		l.covey.inbounds = append(l.covey.inbounds, object{
			"tag": tag, "listen": address, "port": port, "protocol": "dokodemo-door",
			"settings": object{"address": to.Addr(), "port": to.Port(), "network": "tcp"},
			"sniffing": object{"enabled": true, "destOverride": []string{"tls"}, "routeOnly": true}})
	}
	stream := inbound["streamSettings"].(object)
	site, port := netip.MustParseAddrPort(l.real["tcp"+tlsServer]), l.port()
	stream["realitySettings"].(object)["target"] = fmt.Sprint("127.0.0.1:", port)
	relay := fmt.Sprintf("relay/%d/%s", port, site)
	front(relay, "127.0.0.1", port, site)
	l.covey.route(relay, object{"domain": []string{siteName}}, directTag)
	if shared {
		splitter := fmt.Sprint("front/", inbound["port"], splitterSuffix)
		front(splitter, "0.0.0.0", inbound["port"], site)
		inbound["listen"], stream["sockopt"] = "127.7.7.7", object{"acceptProxyProtocol": true}
		l.covey.outbounds = append(l.covey.outbounds, object{"tag": splitter, "protocol": "freedom",
			"settings": object{"redirect": fmt.Sprint("127.7.7.7:", inbound["port"]), "proxyProtocol": 2}})
		l.covey.route(splitter, nil, splitter)
	}
}

// ends returns a listener with one user, and the outbound of that user's app.
func (l *lab) ends(protocol, account string, port int) (inbound, outbound object) {
	user := object{"id": "1", "password": "1", "auth": "1", "email": account}
	settings := object{"clients": []object{user}, "decryption": "none"}
	app := object{"address": "127.0.0.1", "port": port, "id": "1", "password": "1", "encryption": "none"}
	inbound = object{"protocol": strings.ToLower(protocol), "port": port, "settings": settings}
	outbound = object{"settings": app}
	switch protocol {
	case "Reality":
		key := base64.RawURLEncoding.EncodeToString
		inbound["protocol"], user["flow"], app["flow"] = "vless", "xtls-rprx-vision", "xtls-rprx-vision-udp443"
		inbound["streamSettings"] = object{"security": "reality", "realitySettings": object{
			"target": l.real["tcp"+tlsServer], "serverNames": []string{siteName},
			"privateKey": key(l.reality.Bytes()), "shortIds": []string{""}}}
		outbound["streamSettings"] = object{"security": "reality", "realitySettings": object{
			"serverName": siteName, "fingerprint": "chrome", "publicKey": key(l.reality.PublicKey().Bytes())}}
	case "Mux":
		inbound["protocol"] = "vless"
		outbound["mux"] = object{"enabled": true, "concurrency": 32, "xudpProxyUDP443": "allow"}
	case "Shadowsocks":
		user["password"], app["password"] = shadowsocksKey, shadowsocksKey+":"+shadowsocksKey
		settings["method"], app["method"] = "2022-blake3-aes-128-gcm", "2022-blake3-aes-128-gcm"
		settings["password"], settings["network"] = shadowsocksKey, "tcp,udp"
	case "Hysteria":
		settings["version"], app["version"] = 2, 2
		chain, key := siteCertificate.ToPEM()
		stream := object{"network": "hysteria", "security": "tls",
			"hysteriaSettings": object{"version": 2, "auth": "1"}}
		inbound["streamSettings"] = with(stream, "tlsSettings", object{"alpn": []string{"h3"},
			"certificates": []object{{"certificate": []string{string(chain)}, "key": []string{string(key)}}}})
		outbound["streamSettings"] = with(stream, "tlsSettings", object{"serverName": siteName,
			"pinnedPeerCertSha256": fmt.Sprintf("%x", sha256.Sum256(siteCertificate.Certificate))})
	}
	outbound["protocol"] = inbound["protocol"]
	return inbound, outbound
}

var siteCertificate = must(cert.Generate(nil, cert.DNSNames(siteName)))
