// Makes the calls of ../programs.ts with Resend's SDK for Go.
package main

import (
	"context"
	"encoding/json"
	"os"

	"github.com/resend/resend-go/v3"
)

type call struct {
	Call, Id, Key string
	ScheduledAt   string `json:"scheduled_at"`
	Limit         *int
	Mails         []*resend.SendEmailRequest
	Mail          struct {
		resend.SendEmailRequest
		Files []struct {
			Filename    string
			Content     []byte
			ContentType string `json:"content_type"`
			ContentId   string `json:"content_id"`
		} `json:"attachments"`
	}
}

func answer(client *resend.Client, c call) (any, error) {
	var ids []string
	switch c.Call {
	case "send":
		mail := c.Mail.SendEmailRequest
		for _, f := range c.Mail.Files {
			mail.Attachments = append(mail.Attachments, &resend.Attachment{Filename: f.Filename, Content: f.Content, ContentType: f.ContentType, ContentId: f.ContentId})
		}
		sent, err := client.Emails.SendWithOptions(context.Background(), &mail, &resend.SendEmailOptions{IdempotencyKey: c.Key})
		if err != nil {
			return nil, err
		}
		return sent.Id, nil
	case "batch":
		sent, err := client.Batch.Send(c.Mails)
		for i := 0; err == nil && i < len(sent.Data); i++ {
			ids = append(ids, sent.Data[i].Id)
		}
		return ids, err
	case "list":
		page, err := client.Emails.ListWithOptions(context.Background(), &resend.ListOptions{Limit: c.Limit})
		for _, mail := range page.Data {
			ids = append(ids, mail.Id)
		}
		return ids, err
	case "update":
		return client.Emails.Update(&resend.UpdateEmailRequest{Id: c.Id, ScheduledAt: c.ScheduledAt})
	case "cancel":
		return client.Emails.Cancel(c.Id)
	}
	return client.Emails.Get(c.Id)
}

func main() {
	client := resend.NewClient(os.Getenv("RESEND_API_KEY"))
	if client.BaseURL.Hostname() != "127.0.0.1" {
		panic("not a local address")
	}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for c := (call{}); in.Decode(&c) == nil; c = (call{}) {
		if data, err := answer(client, c); err != nil {
			out.Encode(map[string]any{"error": err.Error()})
		} else {
			out.Encode(map[string]any{"data": data})
		}
	}
}
