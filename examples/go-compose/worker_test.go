package main

import (
	"context"
	"testing"
)

var ctx = context.Background()

func connect(t *testing.T, a *account) *worker {
	t.Helper()
	w, err := newWorker(ctx, a.client())
	must(t, err)
	return w
}

func TestAnOrderIsInvoiced(t *testing.T) {
	polyqueue := defaultAccount(t)
	shop := connect(t, polyqueue)

	must(t, shop.send(ctx, shop.orders, order{ID: "A42", Amount: 10}))

	polyqueue.expect("queue=orders&type=deleted&atLeast=1")
	polyqueue.expect("queue=invoices&type=sent&body.orderId=A42&body.amount=10&exactly=1")
}

func TestAnInvalidOrderIsTriedThreeTimesAndDeadLettered(t *testing.T) {
	polyqueue := defaultAccount(t)
	shop := connect(t, polyqueue)

	must(t, shop.send(ctx, shop.orders, order{ID: "A43", Amount: -1}))
	polyqueue.call("POST", "clock/advance-until-dead-lettered", `{"queue": "orders"}`)

	polyqueue.expect("queue=orders&type=received&exactly=3")
	polyqueue.expect("queue=invoices&type=sent&exactly=0")
}

// The worker's container cannot see a new account, so this test runs the worker's code itself.
func TestAnOrderIsRetriedIfItsInvoiceCannotBeSent(t *testing.T) {
	t.Parallel()
	polyqueue := newAccount(t)
	w := connect(t, polyqueue)
	polyqueue.call("POST", "faults", `{"action": "SendMessage", "queue": "invoices", "error": true}`)

	must(t, w.send(ctx, w.orders, order{ID: "A44", Amount: 10}))
	must(t, w.poll(ctx))
	polyqueue.call("POST", "clock/advance", `{"by": "30s"}`) // the visibility timeout
	must(t, w.poll(ctx))

	polyqueue.expect("queue=orders&type=received&exactly=2")
	polyqueue.expect("queue=invoices&type=sent&body.orderId=A44&exactly=1")
}
