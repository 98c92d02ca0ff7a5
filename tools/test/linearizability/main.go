// This program checks with Porcupine (MIT licence) that a history of requests about users is
// linearizable. LinearizabilityTest records such histories; see docs/testing.md.
//
//	linearizability HISTORY.jsonl VISUALIZATION.html TIMEOUT
//
// It exits with 0 if the history is correct, with 1 if it is not, and with 2 if it cannot tell.
package main

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

const (
	incorrect = 1
	undecided = 2
)

func main() {
	if len(os.Args) != 4 {
		exit(undecided, "Usage: linearizability HISTORY.jsonl VISUALIZATION.html TIMEOUT")
	}
	timeout, err := time.ParseDuration(os.Args[3])
	if err != nil {
		exit(undecided, err)
	}
	deadline := time.Now().Add(timeout)
	history, err := readHistory(os.Args[1])
	if err != nil {
		exit(undecided, err)
	}
	if err := checkAnswers(history); err != nil {
		exit(incorrect, err)
	}
	byKey, err := operations(history)
	if err != nil {
		exit(incorrect, err)
	}
	// A history is linearizable if that of each key is (Herlihy and Wing, 1990, theorem 1).
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		check(key, byKey[key], deadline, os.Args[2])
	}
	fmt.Printf("The %d attempts on %d keys are linearizable.\n", len(history), len(byKey))
}

func check(key string, history []porcupine.Operation, deadline time.Time, visualization string) {
	// To Porcupine, a timeout of zero means none.
	left := max(time.Until(deadline), time.Nanosecond)
	result, info := porcupine.CheckOperationsVerbose(model, withEnd(history), left)
	if result == porcupine.Ok {
		return
	}
	if err := porcupine.VisualizePath(model, info, visualization); err != nil {
		fmt.Println(err)
	}
	printLongestOrder(history, info)
	if result == porcupine.Unknown {
		exit(undecided, fmt.Sprintf("The time ran out before an order was found for '%s'.", key))
	}
	exit(incorrect, fmt.Sprintf("The history of '%s' is not linearizable.", key))
}

// printLongestOrder shows where the search got stuck, for those who have only the log.
func printLongestOrder(history []porcupine.Operation, info porcupine.LinearizationInfo) {
	var longest []porcupine.Operation
	for _, order := range info.PartialLinearizationsOperations()[0] {
		if len(order) > len(longest) {
			longest = order
		}
	}
	placed := map[any]bool{}
	fmt.Println("The longest valid order ends with:")
	for i, operation := range longest {
		placed[operation.Input] = true
		if i >= len(longest)-8 {
			fmt.Println(" ", operation.Input)
		}
	}
	var next *porcupine.Operation
	for i, operation := range history {
		if !placed[operation.Input] && (next == nil || operation.Return < next.Return) {
			next = &history[i]
		}
	}
	if next != nil {
		fmt.Println("It has no place for:\n ", next.Input)
	}
}

func exit(code int, message any) {
	fmt.Println(message)
	os.Exit(code)
}
