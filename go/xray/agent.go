package main

// This file has the two sockets between the core and the agent. Each message is one line of JSON.
// The agent's side is in the classes CoreConnections and XrayDriver.

import (
	"bufio"
	"encoding/json"
	"io"
	"net"
	"os"
	"time"
)

// revision rises with each release that gives the core something which an agent depends on. A core
// outlives an upgrade, and the agent restarts it only when it needs a higher revision.
const revision = 2

const (
	agentTimeout     = 10 * time.Second
	maxRequestBytes  = 256 << 10
	maxListedClients = 80_000 // the agent reads at most 16 MiB
	maxWaitingEvents = 8192
	maxListedHolders = 10
)

// request is the one message that the agent sends on a connection to the control socket.
type request struct {
	Action   string        `json:"action"`   // see answer
	Client   clientID      `json:"client"`   // for closeClient
	Megabits map[int64]int `json:"megabits"` // for setSpeedLimits
	Exits    exitPolicy    `json:"exits"`    // for configureExits
	Outbound string        `json:"outbound"` // for probeExit
	URL      string        `json:"url"`      // for probeExit
	Bytes    int64         `json:"bytes"`    // for setMemory
}

// response is sent once the action is done. A request that is not understood gets none.
type response struct {
	Revision int            `json:"revision"`
	Clients  []clientStatus `json:"clients"`  // for list
	Failure  string         `json:"failure"`  // for probeExit; empty if it has passed
	Capacity int            `json:"capacity"` // for top
	Holdings []holding      `json:"holdings"` // for top
}

type clientStatus struct {
	clientID
	IdleMillis int64 `json:"idleMillis"`
}

// event reports a new connection.
type event struct {
	clientID
	Target   string `json:"target"`   // such as tcp:example.org:443
	Outbound string `json:"outbound"` // the tag that the routing rules chose
}

// incident reports a client that would have harmed the others. It is sent like an event.
type incident struct {
	Kind string `json:"incident"` // "panic" or "overload"
	holding
}

// holding says how many connections a user or a network has.
type holding struct {
	Account     string `json:"account,omitempty"` // if the client has logged in
	Network     string `json:"network,omitempty"` // if it has not
	Connections int    `json:"connections"`
}

// listenForRequests serves the control socket in the background. Its directory must be private.
func listenForRequests(path string, t *tracker) error {
	os.Remove(path)
	listener, err := net.Listen("unix", path)
	if err != nil {
		return err
	}
	go func() {
		for {
			if conn, err := listener.Accept(); err == nil {
				go answer(conn, t)
			} else {
				time.Sleep(100 * time.Millisecond) // the process has run out of files
			}
		}
	}()
	return nil
}

func answer(conn net.Conn, t *tracker) {
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(agentTimeout))
	var asked request
	line, err := bufio.NewReader(io.LimitReader(conn, maxRequestBytes)).ReadBytes('\n')
	if err != nil || json.Unmarshal(line, &asked) != nil {
		return
	}
	result := response{Revision: revision}
	switch asked.Action {
	case "list":
		all := t.list()
		result.Clients = all[:min(len(all), maxListedClients)]
	case "closeClient":
		t.closeClient(asked.Client)
	case "closeUnauthorized":
		t.closeUnauthorized()
	case "configureExits":
		t.exits.configure(asked.Exits)
	case "probeExit":
		result.Failure = t.exits.probe(asked.Outbound, asked.URL)
	case "clearSpeedLimits":
		t.speeds.byUser.Clear()
	case "setSpeedLimits":
		t.speeds.set(asked.Megabits)
	case "top":
		result.Capacity, result.Holdings = t.guard.slots.holdings(maxListedHolders)
	case "setMemory":
		t.guard.setMemory(asked.Bytes)
	default:
		return
	}
	json.NewEncoder(conn).Encode(result)
}

// startReporter returns a function that sends an event to the agent without waiting. Events are
// dropped while the agent is away or far behind, because users must be served without it.
func startReporter(path string) func(any) {
	waiting := make(chan any, maxWaitingEvents)
	go func() {
		var conn net.Conn
		for next := range waiting {
			if conn != nil && send(conn, next) {
				continue
			}
			if conn, _ = net.Dial("unix", path); conn != nil {
				send(conn, next)
			}
		}
	}()
	return func(next any) {
		select {
		case waiting <- next:
		default:
		}
	}
}

// send closes the connection if it fails, because part of a line may have been written.
func send(conn net.Conn, next any) bool {
	conn.SetWriteDeadline(time.Now().Add(agentTimeout))
	if json.NewEncoder(conn).Encode(next) != nil {
		conn.Close()
		return false
	}
	return true
}
