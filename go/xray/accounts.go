package main

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/xtls/xray-core/common/protocol"
	"github.com/xtls/xray-core/features/inbound"
	"github.com/xtls/xray-core/proxy"
)

// accounts says whether an inbound still has the credential with which a user logged in. It asks
// Xray's listeners seldom, because Shadowsocks stops all its logins to search for one user. It is
// safe for concurrent use.
type accounts struct {
	listeners inbound.Manager
	confirmed atomic.Pointer[sync.Map] // the set of *protocol.MemoryUser found since the last review
}

func newAccounts(listeners inbound.Manager) *accounts {
	a := &accounts{listeners: listeners}
	a.confirmed.Store(new(sync.Map))
	return a
}

// has checks one login. It may miss a removal until the next review.
func (a *accounts) has(inboundID string, login *protocol.MemoryUser) bool {
	confirmed := a.confirmed.Load()
	if _, found := confirmed.Load(login); found {
		return true
	}
	for _, users := range a.usersOf(inboundID) {
		if matches(users.GetUser(context.Background(), login.Email), login) {
			confirmed.Store(login, true)
			return true
		}
	}
	return false
}

// maxLookups is the number of logins for which a review asks one by one. Reading all users takes
// about a millisecond for each thousand, and Shadowsocks needs a part of that time for each lookup.
const maxLookups = 16

// review forgets the earlier answers, and returns a function like has for checking many logins on
// one goroutine. Beyond maxLookups, that function reads the users of each inbound once.
func (a *accounts) review() func(inboundID string, login *protocol.MemoryUser) bool {
	a.confirmed.Store(new(sync.Map))
	lookups := map[*protocol.MemoryUser]bool{}
	inbounds := map[string]map[string]*protocol.MemoryUser{}
	return func(inboundID string, login *protocol.MemoryUser) bool {
		if _, asked := lookups[login]; !asked && len(lookups) < maxLookups {
			lookups[login] = a.has(inboundID, login)
		}
		if found, asked := lookups[login]; asked {
			return found
		}
		if inbounds[inboundID] == nil {
			inbounds[inboundID] = a.byEmail(inboundID)
		}
		return matches(inbounds[inboundID][login.Email], login)
	}
}

func (a *accounts) byEmail(inboundID string) map[string]*protocol.MemoryUser {
	all := map[string]*protocol.MemoryUser{}
	for _, users := range a.usersOf(inboundID) {
		for _, user := range users.GetUsers(context.Background()) {
			all[user.Email] = user
		}
	}
	return all
}

func matches(user, login *protocol.MemoryUser) bool {
	return user != nil && user.Account.Equals(login.Account)
}

// usersOf returns the users of an inbound's listener, or of two while that is being replaced.
func (a *accounts) usersOf(inboundID string) (found []proxy.UserManager) {
	for _, listener := range a.listeners.ListHandlers(context.Background()) {
		if id, hasUsers := inboundOf(listener.Tag()); hasUsers && id == inboundID {
			if users, ok := listener.(proxy.GetInbound).GetInbound().(proxy.UserManager); ok {
				found = append(found, users)
			}
		}
	}
	return found
}

// inboundOf reads the ID from a listener's tag "covey/ID/…"; see the agent's class CoreTag. An
// inbound keeps its ID when its listener is replaced. Listeners with other tags have no users.
func inboundOf(tag string) (id string, found bool) {
	rest, found := strings.CutPrefix(tag, "covey/")
	id, _, _ = strings.Cut(rest, "/")
	return id, found
}
