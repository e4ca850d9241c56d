// One client connection of an HttpServer. It carries one exchange (request and response) at a time.
//
// It reads into a fixed buffer, and not at all while an exchange is unanswered: pipelined requests
// wait in the buffer and in the kernel. A response is written immediately, normally in one call. A
// recycled object keeps its buffers.
//
// An invalid request gets one error response and a lingering close: the connection discards further
// input for a while, so that a reset does not destroy the response.
//
// Use it only on the loop's thread.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "node/core/effects.h"
#include "node/core/intake.h"
#include "node/net/http_head.h"
#include "node/net/http_parser.h"
#include "node/net/shared_bodies.h"
#include "node/net/tcp.h"

namespace node {

class HttpConnection;

// The interface through which a connection uses its server.
class HttpHost {
 public:
  virtual ~HttpHost() = default;

  virtual Intake& intake() = 0;
  virtual SharedBodies& bodies() = 0;
  [[nodiscard]] virtual Listener listener() const = 0;
  [[nodiscard]] virtual bool draining() const = 0;  // If true, responses close the connection.
  [[nodiscard]] virtual bool logs_requests() const = 0;
  [[nodiscard]] virtual std::string_view date() const = 0;
  [[nodiscard]] virtual std::uint64_t tick() const = 0;  // The number of sweeps so far.

  // deadline() returns the tick at which a timeout of this kind expires if it starts now.
  enum class TimeoutKind { kIdle, kHead, kBody, kWrite, kLinger };
  [[nodiscard]] virtual std::uint64_t deadline(TimeoutKind timeout_kind) const = 0;

  virtual void exchange_began(ExchangeId exchange, HttpConnection& connection) = 0;
  virtual void exchange_ended(ExchangeId exchange) = 0;
  // Reports that the connection is closed and has no pending handler. The server must not reuse it
  // before the next sweep.
  virtual void retired(HttpConnection& connection) = 0;
};

class HttpConnection {
 public:
  static constexpr std::size_t kReadBytes = 16 << 10;  // Fits a head and a typical Slack body.
  // A stream with more unsent data is closed.
  static constexpr std::size_t kStreamBacklogBytesMax = 1 << 20;
  // Many clients read no response until they have sent the whole body, so this much of a refused
  // one is discarded. It is twice the largest limit that can be configured.
  static constexpr std::size_t kLingerBytesMax = 128 << 20;

  HttpConnection(HttpHost& host, std::size_t body_bytes_max, FindBodyLimit find_limit,
                 TcpExecutor executor);

  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;

  void set_body_limit(std::size_t bytes_max) { parser_.set_body_limit(bytes_max); }
  void open(TcpSocket socket);
  void refuse(int status, std::string_view text);

  // These two respond to the current exchange.
  void reply(HttpReply&& reply);
  void part(const StreamPart& part);
  void abandon_exchange();  // Responds with 503 or ends the stream, because no Replica will answer.

  // When the socket last took bytes. Returns nothing unless a response waits for the client.
  [[nodiscard]] std::optional<crdt::Instant> blocked_since() const;
  // The output that it holds, apart from its shared body.
  [[nodiscard]] std::size_t buffered_bytes() const { return out_.size(); }

  void sweep();  // Enforces deadlines. Call it once per tick.
  // Closes an idle connection now, and any other after its answer. Ends streams and long polls.
  void stop();
  void close();

  std::size_t index = 0;  // The position in the server's list of connections.

 private:
  enum class Stage { kIdle, kHead, kBody, kExchange, kStream, kLinger, kClosed };

  void read();
  void read_soon();
  void on_read(boost::system::error_code error, std::size_t count);
  void on_linger(std::size_t count);
  void parse();
  void mark_progress();
  void begin_exchange();
  void end_exchange();
  void end_stream();
  void next_request();
  void begin_linger();
  [[nodiscard]] HttpHead head_of(int status, std::string_view content_type) const;
  void flush();
  void write_later();
  void on_writable(boost::system::error_code error);
  void flushed();
  void release_output();
  void watch_for_disconnect();
  void on_watched(ExchangeId exchange, boost::system::error_code error);
  void retire_if_no_handlers();
  void log_answer(int status, std::size_t bytes);

  HttpHost& host_;
  TcpSocket socket_;
  HttpParser parser_;
  Stage stage_ = Stage::kClosed;
  std::uint64_t deadline_ = 0;  // A tick, or 0 for no deadline.
  int handlers_ = 0;            // The number of pending Asio handlers.

  std::array<char, kReadBytes> in_;
  std::size_t in_begin_ = 0;
  std::size_t in_end_ = 0;
  std::size_t lingered_ = 0;
  std::uint64_t linger_until_ = 0;  // The tick at which lingering ends even if bytes still arrive.

  std::string out_;
  SharedBodies::Body body_;   // A large body, which follows out_. May be null.
  std::size_t out_sent_ = 0;  // Of out_ and body_ together.
  crdt::Instant blocked_at_;
  bool writing_ = false;
  bool report_drained_ = false;  // See StreamPart.

  ExchangeId exchange_;  // Zero outside of kExchange and kStream.
  Uuid uuid_;
  std::uint64_t began_ = 0;  // The tick at which the exchange began.
  std::string line_;         // Such as "POST /slack/commands". Set only if requests are logged.
  bool long_poll_ = false;
  bool is_head_ = false;
  bool may_stream_ = false;
  bool keep_alive_ = false;
  bool chunked_ = false;
  bool watching_ = false;
  bool has_pipelined_input_ = false;  // Unread input prevents detecting a disconnect.
};

}  // namespace node
