package main

import (
	"container/list"
	"net/netip"
	"slices"
	"sync"
)

// Strangers keep this part of the slots when users want all, so that further users can log in.
const strangersShare = 8

// holder is who a slot counts for: a user, or the network of a client that has not logged in.
type holder struct {
	account string
	network netip.Prefix
}

// strangerAt returns the holder for an IPv4 address or an IPv6 /64.
func strangerAt(address netip.Addr) holder {
	address = address.Unmap()
	return holder{network: netip.PrefixFrom(address, min(address.BitLen(), 64)).Masked()}
}

func (h holder) isStranger() bool { return h.account == "" }

// layer is one of the nested things that make up a connection.
type layer int

const (
	socketLayer   layer = iota // a TCP or QUIC connection
	protocolLayer              // one login; a socket can carry many, as with gRPC
	streamLayer                // one destination; a login can carry many, as with Mux
	layers
)

// slot stands for the memory and the descriptors of one connection. It has room for one thing of
// each layer, so an ordinary connection takes one slot and each further stream takes another.
type slot struct {
	holder holder
	number uint64        // rises with each slot
	place  *list.Element // among its holder's slots; nil once it is free
	ends   [layers]func()
}

// slotTable shares a fixed number of slots fairly. Anybody may use what is free. When nothing is,
// whoever holds the most gives way. It is safe for concurrent use.
type slotTable struct {
	onOverload func(by holder, held int) // called under the mutex

	mutex     sync.Mutex
	capacity  int
	used      int
	strangers int
	taken     uint64
	held      map[holder]*list.List // oldest first
}

func newSlotTable(capacity int, onOverload func(holder, int)) *slotTable {
	return &slotTable{onOverload: onOverload, capacity: capacity, held: map[holder]*list.List{}}
}

// resize ends no connection. A table that is over its capacity only stops growing.
func (t *slotTable) resize(capacity int) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.capacity = capacity
}

// take uses the slot of the carrier, which may be nil, or else a new one. It returns nil to refuse
// a stream of the user who holds the most. The function end is called if the slot is taken away.
func (t *slotTable) take(carrier *slot, part layer, by holder, end func()) *slot {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if carrier != nil && carrier.place != nil && carrier.ends[part] == nil {
		carrier.ends[part] = end
		return carrier
	}
	if t.used >= t.capacity {
		victim := t.largest(t.strangers > t.capacity/strangersShare)
		t.onOverload(victim, t.held[victim].Len())
		if victim == by && part == streamLayer {
			return nil
		}
		t.evictOldest(victim)
	}
	t.taken++
	s := &slot{holder: by, number: t.taken}
	s.ends[part] = end
	t.insert(s)
	return s
}

// assign gives a stranger's slot, which may be nil, to the user who has logged in through it.
func (t *slotTable) assign(s *slot, user holder) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if s != nil && s.place != nil && s.holder.isStranger() {
		t.remove(s)
		s.holder = user
		t.insert(s)
	}
}

// release frees a slot once all of its layers have ended.
func (t *slotTable) release(s *slot, part layer) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	s.ends[part] = nil
	for _, end := range s.ends {
		if end != nil {
			return
		}
	}
	if s.place != nil {
		t.remove(s)
	}
}

// shed ends a quarter of the connections of whoever holds the most, unless that is at most spared.
// It returns whether it has ended any.
func (t *slotTable) shed(spared int) bool {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	for _, victim := range []holder{t.largest(true), t.largest(false)} {
		if held := t.held[victim]; held != nil && held.Len() > spared {
			t.onOverload(victim, held.Len())
			for range held.Len()/4 + 1 {
				t.evictOldest(victim)
			}
			return true
		}
	}
	return false
}

// holdings returns the capacity, and the holders with the most slots.
func (t *slotTable) holdings(most int) (capacity int, all []holding) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	for each, held := range t.held {
		all = append(all, each.holding(held.Len()))
	}
	slices.SortFunc(all, func(a, b holding) int { return b.Connections - a.Connections })
	return t.capacity, all[:min(len(all), most)]
}

// largest returns the stranger, or else the user, with the most slots. Among equals it takes the
// one with the oldest slot, so a flood from many addresses does not displace new handshakes.
func (t *slotTable) largest(stranger bool) (found holder) {
	most, oldest := 0, uint64(0)
	for each, held := range t.held {
		first := held.Front().Value.(*slot).number
		if each.isStranger() == stranger && (held.Len() > most || held.Len() == most && first < oldest) {
			found, most, oldest = each, held.Len(), first
		}
	}
	return found
}

func (t *slotTable) evictOldest(of holder) {
	s := t.held[of].Front().Value.(*slot)
	t.remove(s)
	for _, end := range s.ends {
		if end != nil {
			go end()
		}
	}
}

func (t *slotTable) insert(s *slot) {
	if t.held[s.holder] == nil {
		t.held[s.holder] = list.New()
	}
	s.place = t.held[s.holder].PushBack(s)
	t.count(s.holder, 1)
}

func (t *slotTable) remove(s *slot) {
	held := t.held[s.holder]
	held.Remove(s.place)
	s.place = nil
	if held.Len() == 0 {
		delete(t.held, s.holder)
	}
	t.count(s.holder, -1)
}

func (t *slotTable) count(of holder, change int) {
	t.used += change
	if of.isStranger() {
		t.strangers += change
	}
}
