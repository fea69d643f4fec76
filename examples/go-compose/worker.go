// The worker sends one invoice for each order.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"time"

	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

type order struct {
	ID     string `json:"id"`
	Amount int    `json:"amount"`
}

type invoice struct {
	OrderID string `json:"orderId"`
	Amount  int    `json:"amount"`
}

type worker struct {
	sqs              *sqs.Client
	orders, invoices *string // queue URLs
}

func main() {
	ctx := context.Background()
	cfg, err := config.LoadDefaultConfig(ctx)
	if err != nil {
		log.Fatal(err)
	}
	w, err := newWorker(ctx, sqs.NewFromConfig(cfg))
	if err != nil {
		log.Fatal(err)
	}
	for {
		if err := w.poll(ctx); err != nil {
			log.Print(err)
			time.Sleep(time.Second)
		}
	}
}

func newWorker(ctx context.Context, client *sqs.Client) (*worker, error) {
	orders, err := client.GetQueueUrl(ctx, &sqs.GetQueueUrlInput{QueueName: new("orders")})
	if err != nil {
		return nil, fmt.Errorf("cannot find the queue orders: %w", err)
	}
	invoices, err := client.GetQueueUrl(ctx, &sqs.GetQueueUrlInput{QueueName: new("invoices")})
	if err != nil {
		return nil, fmt.Errorf("cannot find the queue invoices: %w", err)
	}
	return &worker{client, orders.QueueUrl, invoices.QueueUrl}, nil
}

// poll handles one batch of orders. An order that fails stays in the queue, so SQS delivers it again.
func (w *worker) poll(ctx context.Context) error {
	batch, err := w.sqs.ReceiveMessage(ctx,
		&sqs.ReceiveMessageInput{QueueUrl: w.orders, MaxNumberOfMessages: 10, WaitTimeSeconds: 20})
	if err != nil {
		return err
	}
	for _, message := range batch.Messages {
		if err := w.bill(ctx, *message.Body); err != nil {
			log.Printf("Message %s will be delivered again: %v", *message.MessageId, err)
			continue
		}
		_, err = w.sqs.DeleteMessage(ctx,
			&sqs.DeleteMessageInput{QueueUrl: w.orders, ReceiptHandle: message.ReceiptHandle})
		if err != nil {
			return err
		}
	}
	return nil
}

func (w *worker) bill(ctx context.Context, body string) error {
	var o order
	if err := json.Unmarshal([]byte(body), &o); err != nil {
		return err
	}
	if o.Amount < 0 {
		return fmt.Errorf("order %s has a negative amount", o.ID)
	}
	return w.send(ctx, w.invoices, invoice{OrderID: o.ID, Amount: o.Amount})
}

func (w *worker) send(ctx context.Context, queue *string, message any) error {
	body, err := json.Marshal(message)
	if err != nil {
		return err
	}
	_, err = w.sqs.SendMessage(ctx, &sqs.SendMessageInput{QueueUrl: queue, MessageBody: new(string(body))})
	return err
}
