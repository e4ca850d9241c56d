#include "node/net/http_connection.h"

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/post.hpp>
#include <cstring>
#include <utility>

#include "crdt/base/check.h"
#include "node/core/admin_token.h"
#include "node/core/request_line.h"
#include "node/core/sender_token.h"
#include "node/os/clock.h"
#include "slack/base/text/ascii.h"
#include "slack/runtime/feature/route.h"

namespace node {

using boost::system::error_code;
namespace asio = boost::asio;

namespace {

// A larger body is shared instead of copied, and a larger buffer is freed.
constexpr std::size_t kOutBytesKept = 16 << 10;
// The kernel would otherwise queue megabytes for each slow reader, and count them against the
// memory limit of a container.
constexpr int kKernelUnsentBytesMax = 32 << 10;
constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
constexpr std::string_view kAbandonedBody =
    "{\"error\":\"the peer restarted before it could respond; try again\"}";
// The admin route whose answer waits for a change.
constexpr std::string_view kLongPollPath = "/api/v1/changes";

}  // namespace

HttpConnection::HttpConnection(HttpHost& host, std::size_t body_bytes_max, FindBodyLimit find_limit,
                               TcpExecutor executor)
    : host_(host), socket_(executor), parser_(body_bytes_max, std::move(find_limit)) {}

void HttpConnection::open(TcpSocket socket) {
  CHECK(stage_ == Stage::kClosed && handlers_ == 0);
  socket_ = std::move(socket);
  set_socket_options(socket_);
  limit_unsent_bytes(socket_, kKernelUnsentBytesMax);
  parser_.reset();
  in_begin_ = in_end_ = lingered_ = 0;
  writing_ = report_drained_ = watching_ = has_pipelined_input_ = false;
  keep_alive_ = true;
  stage_ = Stage::kIdle;
  deadline_ = host_.deadline(HttpHost::TimeoutKind::kHead);
  read();
}

void HttpConnection::read() {
  if (in_begin_ == in_end_) {
    in_begin_ = in_end_ = 0;
  } else if (in_end_ == in_.size()) {
    std::memmove(in_.data(), in_.data() + in_begin_, in_end_ - in_begin_);
    in_end_ -= std::exchange(in_begin_, 0);
  }
  ++handlers_;
  socket_.async_read_some(asio::buffer(in_.data() + in_end_, in_.size() - in_end_),
                          [this](error_code error, std::size_t count) { on_read(error, count); });
}

void HttpConnection::on_read(error_code error, std::size_t count) {
  --handlers_;
  if (stage_ == Stage::kClosed) return retire_if_no_handlers();
  if (error) return close();
  if (stage_ == Stage::kLinger) return on_linger(count);
  in_end_ += count;
  // In any other stage, a refusal is being sent and further input is ignored.
  if (stage_ == Stage::kIdle || stage_ == Stage::kHead || stage_ == Stage::kBody) parse();
}

void HttpConnection::on_linger(std::size_t count) {
  lingered_ += count;
  in_begin_ = in_end_ = 0;
  if (lingered_ > kLingerBytesMax) return close();
  if (!host_.draining())
    deadline_ = std::min(host_.deadline(HttpHost::TimeoutKind::kLinger), linger_until_);
  read();
}

void HttpConnection::parse() {
  std::size_t taken = 0;
  const HttpParser::State state = parser_.put({in_.data() + in_begin_, in_end_ - in_begin_}, taken);
  in_begin_ += taken;
  switch (state) {
    case HttpParser::State::kDone:
      return begin_exchange();
    case HttpParser::State::kRefused:
      return refuse(parser_.refusal().status, parser_.refusal().text);
    case HttpParser::State::kContinue:
      out_ += kContinue;
      flush();
      if (stage_ == Stage::kClosed) return;
      [[fallthrough]];
    case HttpParser::State::kMore:
      if (in_end_ - in_begin_ == in_.size()) {
        parser_.refuse_long_line();
        return refuse(parser_.refusal().status, parser_.refusal().text);
      }
      mark_progress();
      return read();
  }
}

// Each stage gets one deadline when it begins, so a slow sender cannot extend it.
void HttpConnection::mark_progress() {
  if (parser_.head_done()) {
    if (stage_ != Stage::kBody) deadline_ = host_.deadline(HttpHost::TimeoutKind::kBody);
    stage_ = Stage::kBody;
  } else if (!parser_.untouched()) {
    if (stage_ != Stage::kHead) deadline_ = host_.deadline(HttpHost::TimeoutKind::kHead);
    stage_ = Stage::kHead;
  }
}

void HttpConnection::begin_exchange() {
  HttpRequest request = parser_.take();
  keep_alive_ = parser_.keep_alive();
  is_head_ = parser_.is_head();
  may_stream_ = parser_.may_stream();
  parser_.reset();
  request.listener = host_.listener();
  long_poll_ = request.listener == Listener::kAdmin && request.target.starts_with(kLongPollPath);
  if (long_poll_ && host_.draining()) return refuse(503, "the peer is stopping; try another peer");
  request.exchange = exchange_ = host_.intake().next_exchange();
  request.uuid = uuid_ = host_.intake().next_uuid();
  if (host_.logs_requests()) line_ = logged_request_line(request);
  stage_ = Stage::kExchange;
  deadline_ = 0;
  began_ = host_.tick();
  has_pipelined_input_ = in_begin_ != in_end_;
  host_.exchange_began(exchange_, *this);
  if (!host_.intake().submit(std::move(request))) {
    end_exchange();
    refuse(503, "too many requests are waiting; please try again");
  }
}

void HttpConnection::end_exchange() {
  host_.exchange_ended(std::exchange(exchange_, ExchangeId{}));
}

HttpHead HttpConnection::head_of(int status, std::string_view content_type) const {
  HttpHead head;
  head.status = status;
  head.content_type = content_type;
  head.date = host_.date();
  head.uuid = uuid_;
  head.bearer_challenge = status == 401 && host_.listener() == Listener::kAdmin;
  if (!keep_alive_) {
    head.connection = "close";
  } else if (!may_stream_) {
    head.connection = "keep-alive";
  }
  return head;
}

void HttpConnection::reply(HttpReply&& reply) {
  if (stage_ != Stage::kExchange) return;
  keep_alive_ = keep_alive_ && !host_.draining();
  const bool streams = reply.streamed && !is_head_;
  if (reply.streamed) keep_alive_ = keep_alive_ && may_stream_;
  HttpHead head = head_of(reply.status, reply.content_type);
  head.extra = std::move(reply.headers);
  chunked_ = head.chunked = streams && may_stream_;
  // With 304, a length would have to be that of the body that the client has.
  if (!reply.streamed && reply.status != 304) head.length = reply.body.size();
  append_head(out_, head);
  if (host_.logs_requests()) log_answer(reply.status, reply.body.size());
  if (chunked_) {
    append_chunk(out_, reply.body);
  } else if (!is_head_ && !streams && reply.body.size() > kOutBytesKept) {
    body_ = host_.bodies().share(std::move(reply.body));
  } else if (!is_head_) {
    out_ += reply.body;
  }
  if (streams) {
    stage_ = Stage::kStream;
  } else {
    if (reply.streamed) static_cast<void>(host_.intake().submit(HttpGone{exchange_}));
    end_exchange();
  }
  flush();
}

void HttpConnection::part(const StreamPart& part) {
  if (stage_ != Stage::kStream) return;
  if (out_.size() - out_sent_ > kStreamBacklogBytesMax && !part.last) return close();
  report_drained_ = !part.last && (report_drained_ || part.report_drained);
  if (chunked_) {
    append_chunk(out_, part.bytes);
    if (part.last) append_last_chunk(out_);
  } else {
    out_ += part.bytes;
  }
  if (part.last) {
    keep_alive_ = keep_alive_ && chunked_ && !host_.draining();
    end_exchange();
    stage_ = Stage::kExchange;  // The response is complete. flushed() continues from here.
  }
  flush();
}

void HttpConnection::abandon_exchange() {
  if (stage_ == Stage::kStream) return end_stream();
  HttpReply unavailable;
  unavailable.exchange = exchange_;
  unavailable.status = 503;
  unavailable.body = kAbandonedBody;
  reply(std::move(unavailable));
}

void HttpConnection::refuse(int status, std::string_view text) {
  keep_alive_ = false;
  const bool admin = host_.listener() == Listener::kAdmin;  // Its clients expect JSON errors.
  if (const HttpRequest& request = parser_.partial();
      admin && slack::is_delivery_path(request.target)) {
    static_cast<void>(host_.intake().submit(
        DeliveryRefused{sender_authorization(request), status, std::string(text)}));
  }
  const std::string body =
      admin ? slack::error_response(status, text).body : std::string(text) + '\n';
  HttpHead head = head_of(status, admin ? kJson : "text/plain");
  head.uuid = {};
  head.length = body.size();
  append_head(out_, head);
  out_ += body;
  stage_ = Stage::kExchange;
  flush();
}

void HttpConnection::flush() {
  if (writing_) return;
  const asio::const_buffer head = asio::buffer(out_);
  const asio::const_buffer body = body_ ? asio::buffer(*body_) : asio::const_buffer();
  while (out_sent_ < head.size() + body.size()) {
    const std::size_t body_sent = out_sent_ - std::min(out_sent_, head.size());
    error_code error;
    out_sent_ += socket_.write_some(std::array{head + out_sent_, body + body_sent}, error);
    if (error == asio::error::would_block) return write_later();
    if (error) return close();
  }
  flushed();
}

// Waits instead of writing asynchronously, because a stream's next part can reallocate out_.
void HttpConnection::write_later() {
  writing_ = true;
  blocked_at_ = read_clock().steady;
  deadline_ = host_.deadline(HttpHost::TimeoutKind::kWrite);
  ++handlers_;
  socket_.async_wait(TcpSocket::wait_write, [this](error_code error) { on_writable(error); });
}

void HttpConnection::on_writable(error_code error) {
  --handlers_;
  if (stage_ == Stage::kClosed) return retire_if_no_handlers();
  if (error) return close();
  writing_ = false;
  flush();
}

std::optional<crdt::Instant> HttpConnection::blocked_since() const {
  return writing_ && stage_ != Stage::kClosed ? std::optional(blocked_at_) : std::nullopt;
}

void HttpConnection::release_output() {
  out_.clear();
  body_.reset();
  out_sent_ = 0;
  if (out_.capacity() > kOutBytesKept) out_.shrink_to_fit();
}

void HttpConnection::flushed() {
  release_output();
  if (stage_ == Stage::kStream) deadline_ = 0;
  if (std::exchange(report_drained_, false)) {
    static_cast<void>(host_.intake().submit(StreamDrained{exchange_}));
  }
  if (stage_ != Stage::kExchange || exchange_ != ExchangeId{}) return;
  if (!keep_alive_) return begin_linger();
  next_request();
}

void HttpConnection::next_request() {
  stage_ = Stage::kIdle;
  deadline_ = host_.deadline(HttpHost::TimeoutKind::kIdle);
  if (in_begin_ == in_end_) return read_soon();
  parse();
}

// Defers the read until all responses of the batch are written. By then most clients have sent
// their next request, whereas an immediate read would waste a system call.
void HttpConnection::read_soon() {
  ++handlers_;
  asio::post(socket_.get_executor(), [this] {
    --handlers_;
    if (stage_ == Stage::kClosed) return retire_if_no_handlers();
    if (stage_ == Stage::kIdle) read();
  });
}

void HttpConnection::begin_linger() {
  error_code ignored;
  socket_.shutdown(TcpSocket::shutdown_send, ignored);
  stage_ = Stage::kLinger;
  deadline_ = host_.deadline(HttpHost::TimeoutKind::kLinger);
  linger_until_ = std::max(deadline_, host_.deadline(HttpHost::TimeoutKind::kBody));
  in_begin_ = in_end_ = 0;
  // A refused connection was already reading when it was opened.
  if (handlers_ == 0 || watching_) read();
}

void HttpConnection::sweep() {
  if (deadline_ != 0 && host_.tick() >= deadline_) {
    if (stage_ != Stage::kHead && stage_ != Stage::kBody) return close();
    return refuse(408, "the request did not arrive in time");
  }
  const bool open = exchange_ != ExchangeId{};
  if (open && !watching_ && !has_pipelined_input_ && host_.tick() > began_) watch_for_disconnect();
}

// This costs a system call, so it is used only for exchanges that outlast a sweep.
void HttpConnection::watch_for_disconnect() {
  watching_ = true;
  ++handlers_;
  socket_.async_wait(TcpSocket::wait_read, [this, exchange = exchange_](error_code error) {
    on_watched(exchange, error);
  });
}

void HttpConnection::on_watched(ExchangeId exchange, error_code error) {
  --handlers_;
  watching_ = false;
  if (stage_ == Stage::kClosed) return retire_if_no_handlers();
  if (error || exchange != exchange_) return;
  char byte;
  error_code peeked;
  socket_.receive(asio::buffer(&byte, 1), TcpSocket::message_peek, peeked);
  if (peeked == asio::error::would_block) return;
  if (peeked) return close();
  has_pipelined_input_ = true;
}

void HttpConnection::stop() {
  if (stage_ == Stage::kIdle) return close();
  keep_alive_ = false;
  const bool polling = stage_ == Stage::kExchange && exchange_ != ExchangeId{} && long_poll_;
  if (stage_ != Stage::kStream && !polling) return;
  static_cast<void>(host_.intake().submit(HttpGone{exchange_}));
  abandon_exchange();
}

// Ends the response properly, unless that would mean waiting for a client that does not read.
void HttpConnection::end_stream() {
  keep_alive_ = false;
  part(StreamPart{exchange_, {}, true});
  if (writing_) close();
}

void HttpConnection::close() {
  if (stage_ == Stage::kClosed) return;
  stage_ = Stage::kClosed;
  deadline_ = 0;
  release_output();
  if (exchange_ != ExchangeId{}) {
    static_cast<void>(host_.intake().submit(HttpGone{exchange_}));
    end_exchange();
  }
  error_code ignored;
  socket_.close(ignored);
  retire_if_no_handlers();
}

void HttpConnection::retire_if_no_handlers() {
  if (handlers_ == 0) host_.retired(*this);
}

void HttpConnection::log_answer(int status, std::size_t bytes) {
  host_.intake().note({Level::kDebug, uuid_,
                       line_ + " " + std::to_string(status) + " " + std::to_string(bytes) +
                           (bytes == 1 ? " byte" : " bytes")});
}

}  // namespace node
