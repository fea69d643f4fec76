FROM docker.io/library/golang:1.27
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY *.go ./
RUN go build -o /usr/local/bin/worker
CMD ["worker"]
