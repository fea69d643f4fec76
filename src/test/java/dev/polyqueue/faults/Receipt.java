package dev.polyqueue.faults;

import dev.polyqueue.faults.Operation.Delivery;

/** A receipt handle, and the delivery that it stems from. */
record Receipt(Delivery delivery, String handle) {}
