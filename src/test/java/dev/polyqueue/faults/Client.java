package dev.polyqueue.faults;

import dev.polyqueue.faults.NoRetryHttp.ErrorResponseException;
import dev.polyqueue.faults.Operation.Delete;
import dev.polyqueue.faults.Operation.Delivery;
import dev.polyqueue.faults.Operation.Send;
import dev.polyqueue.faults.Operation.VisibilityChange;
import dev.polyqueue.faults.QueueApi.Changed;
import dev.polyqueue.faults.QueueApi.Message;
import dev.polyqueue.faults.QueueApi.Received;
import dev.polyqueue.faults.QueueApi.Sent;
import dev.polyqueue.faults.Request.Action;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Uses one queue through one server, and records every request in the history, whatever becomes of it. */
final class Client {

    private interface Call<T> {
        List<T> make(NoRetryHttp http) throws IOException;
    }

    /** @param results one for each message */
    private record Exchange<T>(Request request, List<T> results) {}

    private final QueueApi api;
    private final int server;
    private final Supplier<NoRetryHttp> http;
    private final History history;

    /** @param http is asked for each request, so that timeouts can vary */
    Client(QueueApi api, int server, Supplier<NoRetryHttp> http, History history) {
        this.api = api;
        this.server = server;
        this.http = http;
        this.history = history;
    }

    QueueApi api() {
        return api;
    }

    /** Returns whether all messages were acknowledged. */
    boolean send(List<Message> messages) {
        Exchange<Sent> exchange = exchange(
                Action.SEND,
                http -> api.send(http, messages),
                Collections.nCopies(messages.size(), new Sent(Outcome.UNKNOWN, null)));
        List<Send> sends = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            Message message = messages.get(i);
            Sent sent = exchange.results.get(i);
            for (Queue queue : api.recipients(message)) {
                sends.add(new Send(
                        exchange.request,
                        queue,
                        message.name(),
                        sent.outcome(),
                        i,
                        message.messageGroup(),
                        sent.sequenceNumber()));
            }
        }
        history.add(exchange.request, sends);
        return sends.stream().allMatch(Send::isAcknowledged);
    }

    /** Returns nothing if the request fails. */
    List<Receipt> receive(int maxMessages, Duration wait, Duration wantedTimeout) {
        Duration timeout = api.timeoutOfReceive(wantedTimeout);
        Exchange<Received> exchange =
                exchange(Action.RECEIVE, http -> api.receive(http, maxMessages, wait, timeout), List.of());
        List<Receipt> receipts = new ArrayList<>();
        for (Received message : exchange.results) {
            Delivery delivery = new Delivery(
                    exchange.request,
                    Padding.remove(message.body()),
                    receipts.size(),
                    message.receiveCount(),
                    timeout,
                    message.sequenceNumber(),
                    message.id());
            receipts.add(new Receipt(delivery, message.handle()));
        }
        history.add(exchange.request, receipts.stream().map(Receipt::delivery).toList());
        return receipts;
    }

    /** Makes no request for an empty list. */
    void delete(List<Receipt> receipts) {
        if (receipts.isEmpty()) {
            return;
        }
        List<String> handles = receipts.stream().map(Receipt::handle).toList();
        Exchange<Outcome> exchange = exchange(
                Action.DELETE, http -> api.delete(http, handles), Collections.nCopies(handles.size(), Outcome.UNKNOWN));
        history.add(
                exchange.request,
                IntStream.range(0, receipts.size())
                        .mapToObj(i -> new Delete(
                                exchange.request, receipts.get(i).delivery(), handles.get(i), exchange.results.get(i)))
                        .toList());
    }

    /** Returns the receipt to use from now on. */
    Receipt changeVisibility(Receipt receipt, Duration timeout) {
        Exchange<Changed> exchange = exchange(
                Action.CHANGE_VISIBILITY,
                http -> List.of(api.changeVisibility(http, receipt.handle(), timeout)),
                List.of(new Changed(Outcome.UNKNOWN, receipt.handle())));
        Changed changed = exchange.results.get(0);
        history.add(
                exchange.request,
                List.of(new VisibilityChange(
                        exchange.request, receipt.delivery(), receipt.handle(), timeout, changed.outcome())));
        return new Receipt(receipt.delivery(), changed.handle());
    }

    private <T> Exchange<T> exchange(Action action, Call<T> call, List<T> ifFailed) {
        long id = history.nextRequestId();
        long start = history.now();
        List<T> results = ifFailed;
        String error = null;
        try {
            results = call.make(http.get());
        } catch (ErrorResponseException e) {
            error = e.getMessage();
        } catch (IOException e) {
            error = e.getClass().getSimpleName();
        }
        Request request = new Request(id, server, api.queue(), action, start, history.now(), results.size(), error);
        return new Exchange<>(request, results);
    }
}
