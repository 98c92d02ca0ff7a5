package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"slices"

	"github.com/anishathalye/porcupine"
)

// An attempt is one line of a history. RecordedAttempt.java describes the fields.
type attempt struct {
	Client     int
	Master     string
	Request    request
	CallNanos  int64
	EndNanos   int64
	Status     int
	StaleRead  bool
	AnswerUser *user
}

type request struct {
	ID, Method, Key string
	Note            *string
	IfMatch         *user
}

type user struct {
	Name, Origin, Note, Etag string
	Generation, Number       int64
}

func (a attempt) succeeded() bool { return a.Status/100 == 2 }
func (a attempt) refused() bool   { return a.Status == 404 || a.Status == 409 || a.Status == 412 }
func (a attempt) notDone() bool   { return a.Status == -1 || a.Status == 503 }
func (a attempt) unknown() bool   { return a.Status == 0 || a.Status == 504 }

func (a attempt) String() string {
	text := fmt.Sprintf("%s at %s: %s %s", a.Request.ID, a.Master, a.Request.Method, a.Request.Key)
	if a.Request.Note != nil {
		text += " note=" + *a.Request.Note
	}
	if match := a.Request.IfMatch; match != nil {
		text += fmt.Sprintf(" if %s/%d", match.Origin, match.Generation)
	}
	return fmt.Sprintf("%s -> %d", text, a.Status)
}

// readHistory returns the attempts in the order of their calls.
func readHistory(path string) ([]attempt, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	decoder := json.NewDecoder(file)
	decoder.DisallowUnknownFields()
	var history []attempt
	for decoder.More() {
		var next attempt
		if err := decoder.Decode(&next); err != nil {
			return nil, err
		}
		history = append(history, next)
	}
	slices.SortStableFunc(history, func(a, b attempt) int { return cmp.Compare(a.CallNanos, b.CallNanos) })
	return history, nil
}

// checkAnswers checks what holds in any order: an answer shows the user that the request was about,
// and a number belongs to one user for ever.
func checkAnswers(history []attempt) error {
	origins, numbers := map[int64]string{}, map[string]int64{}
	for _, a := range history {
		if !a.succeeded() && !a.refused() && !a.unknown() && !a.notDone() {
			return fmt.Errorf("No fault explains the status of %v.", a)
		}
		u := a.AnswerUser
		if u == nil {
			continue
		}
		if u.Name != a.Request.Key || a.Request.Method == "POST" && u.Origin != a.Request.ID {
			return fmt.Errorf("The answer to %v shows another user: %+v.", a, *u)
		}
		if other, ok := origins[u.Number]; ok && other != u.Origin {
			return fmt.Errorf("The users that %s and %s created share the number %d.", other, u.Origin, u.Number)
		}
		if other, ok := numbers[u.Origin]; ok && other != u.Number {
			return fmt.Errorf("The user that %s created has two numbers, %d and %d.", u.Origin, other, u.Number)
		}
		origins[u.Number], numbers[u.Origin] = u.Origin, u.Number
	}
	return nil
}

// operations turns attempts into operations, by key. All attempts with one request id may change
// the user once. A request that may succeed without a change must have only one attempt, because
// the cluster does not remember it.
func operations(history []attempt) (map[string][]porcupine.Operation, error) {
	byKey := map[string][]porcupine.Operation{}
	add := func(kind stepKind, a attempt, call, end int64) {
		byKey[a.Request.Key] = append(byKey[a.Request.Key],
			porcupine.Operation{ClientId: a.Client, Input: &step{kind, a}, Call: call, Return: end})
	}
	// The requests that were applied, each with the time by which a client knew it.
	applied := map[string]int64{}
	// The requests that may still be applied, each with the earliest time for that.
	open := map[string]attempt{}
	for _, a := range history {
		id := a.Request.ID
		first, isOpen := open[id]
		knownSince, isApplied := applied[id]
		switch {
		case a.notDone() || a.StaleRead || a.Request.Method == "GET" && a.unknown():
			// Nothing was done, and nothing was promised.
		case isApplied && a.refused() && a.CallNanos > knownSince:
			return nil, fmt.Errorf("A request was applied, and refused when it was sent again: %v.", a)
		case isApplied && !a.refused():
			// If it was applied again, later reads show that.
		case a.unknown():
			if !isOpen {
				open[id] = a
			}
		case a.refused():
			add(completed, a, a.CallNanos, a.EndNanos)
			if isOpen {
				// The refusal says that the earlier attempt was not applied yet.
				first.CallNanos = a.CallNanos
				open[id] = first
			}
		default:
			call := a.CallNanos
			if isOpen {
				call = first.CallNanos
			}
			add(completed, a, call, a.EndNanos)
			if a.Request.Method != "GET" && a.AnswerUser != nil {
				add(readBack, a, call, a.EndNanos)
			}
			applied[id] = a.EndNanos
			delete(open, id)
		}
	}
	var last int64
	for _, a := range history {
		last = max(last, a.EndNanos)
	}
	for _, a := range history {
		if first, ok := open[a.Request.ID]; ok {
			add(pending, first, first.CallNanos, last+2)
			delete(open, a.Request.ID)
		}
	}
	return byKey, nil
}

// withEnd adds the step after which the pending writes that never happened take their places.
func withEnd(history []porcupine.Operation) []porcupine.Operation {
	var last int64
	for _, operation := range history {
		if operation.Input.(*step).kind != pending {
			last = max(last, operation.Return)
		}
	}
	return append(slices.Clone(history), porcupine.Operation{Input: &step{kind: end}, Call: last + 1, Return: last + 1})
}
