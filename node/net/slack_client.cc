#include "node/net/slack_client.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <deque>
#include <utility>
#include <vector>

#include "node/net/host_port.h"
#include "node/net/tcp.h"
#include "node/net/web_connection.h"
#include "slack/outbound/api_body.h"

namespace node {

using boost::system::error_code;
namespace asio = boost::asio;

class SlackClient::Impl {
 public:
  Impl(asio::io_context& io, const Options& options, ApiUrl url, std::shared_ptr<TlsTrust> trust,
       OnAnswer on_answer)
      : io_(io),
        url_(std::move(url)),
        proxy_(options.api.proxy),
        token_(options.api.token),
        timeout_(options.timeout),
        trust_(std::move(trust)),
        on_answer_(std::move(on_answer)) {}

  void call(ApiCall&& call) {
    if (waiting_.size() >= kWaitingMax) {
      asio::post(io_,
                 [this, id = call.call] { on_answer_({id}, "too many calls wait for Slack"); });
      return;
    }
    auto open = std::make_unique<Open>(Open{std::move(call), Timer(io_.get_executor()), nullptr});
    open->timer.expires_after(timeout_);
    open->timer.async_wait([this, id = open->call.call](error_code error) {
      if (!error) give_up(id);
    });
    waiting_.push_back(std::move(open));
    send_next();
  }

  [[nodiscard]] std::size_t under_way() const { return waiting_.size() + sent_.size(); }

 private:
  struct Open {
    ApiCall call;
    Timer timer;
    std::shared_ptr<WebConnection> connection;  // Once it is sent.
  };
  using OpenPtr = std::unique_ptr<Open>;

  void send_next() {
    while (!waiting_.empty()) {
      const auto connection = free_connection();
      if (connection == nullptr) return;
      OpenPtr open = std::move(waiting_.front());
      waiting_.pop_front();
      open->connection = connection;
      const ApiCallId id = open->call.call;
      std::string request = request_of(open->call);
      sent_.push_back(std::move(open));
      connection->send(std::move(request), [this, id](crdt::Result<WebAnswer> answer) {
        on_answer(id, std::move(answer));
      });
    }
  }

  [[nodiscard]] std::shared_ptr<WebConnection> free_connection() {
    std::erase_if(connections_, [](const auto& connection) { return !connection->usable(); });
    for (const auto& connection : connections_) {
      if (connection->idle()) return connection;
    }
    if (connections_.size() >= kConnectionsMax) return nullptr;
    const WebAddress address{url_.tls, url_.host, url_.port, proxy_};
    connections_.push_back(std::make_shared<WebConnection>(io_, address, trust_));
    return connections_.back();
  }

  [[nodiscard]] std::string request_of(const ApiCall& call) const {
    const bool usual = url_.port == (url_.tls ? 443 : 80);
    const slack::ApiBody body = slack::api_body(call.method, call.body);
    std::string text = "POST " + url_.path;
    text.append(call.method).append(" HTTP/1.1\r\nHost: ");
    text += usual ? url_.host : to_string(HostPort{url_.host, url_.port});
    text += "\r\nAuthorization: Bearer " + token_;
    text.append("\r\nUser-Agent: muster\r\nContent-Type: ").append(body.content_type);
    text += "\r\nContent-Length: " + std::to_string(body.bytes.size()) + "\r\n\r\n";
    return text += body.bytes;
  }

  void on_answer(ApiCallId id, crdt::Result<WebAnswer> answer) {
    ApiAnswer told{id};
    std::string why_lost;
    if (answer) {
      told.status = answer->status;
      told.retry_after = answer->retry_after;
      told.body = std::move(answer->body);
    } else {
      why_lost = std::move(answer.error().message);
    }
    end(id, std::move(told), why_lost);
  }

  void give_up(ApiCallId id) { end(id, {id}, "no answer in time"); }

  void end(ApiCallId id, ApiAnswer&& answer, std::string_view why_lost) {
    const auto is_it = [id](const OpenPtr& open) { return open->call.call == id; };
    const auto sent = std::find_if(sent_.begin(), sent_.end(), is_it);
    if (sent != sent_.end()) {
      // What still comes of a call that was given up must not be taken for the next one's answer.
      if (!(*sent)->connection->idle()) (*sent)->connection->close();
      sent_.erase(sent);
    } else if (std::erase_if(waiting_, is_it) == 0) {
      return;  // Its time ran out in the moment that it was answered.
    }
    on_answer_(std::move(answer), why_lost);
    send_next();
  }

  asio::io_context& io_;
  const ApiUrl url_;
  const std::string proxy_;
  const std::string token_;
  const std::chrono::milliseconds timeout_;
  const std::shared_ptr<TlsTrust> trust_;
  const OnAnswer on_answer_;
  std::deque<OpenPtr> waiting_;
  std::vector<OpenPtr> sent_;
  std::vector<std::shared_ptr<WebConnection>> connections_;  // At most kConnectionsMax.
};

crdt::Result<std::unique_ptr<SlackClient>> SlackClient::open(asio::io_context& io,
                                                             const Options& options,
                                                             OnAnswer on_answer) {
  auto url = parse_api_url(options.api.url);
  if (!url) return url.error();
  if (const auto fits = check_token(options.api.token); !fits) return fits.error();
  auto trust = TlsTrust::open(options.ca_file);
  if (!trust) return trust.error();
  auto impl =
      std::make_unique<Impl>(io, options, std::move(*url), std::move(*trust), std::move(on_answer));
  return std::unique_ptr<SlackClient>(new SlackClient(std::move(impl)));
}

SlackClient::SlackClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
SlackClient::~SlackClient() = default;

void SlackClient::call(ApiCall call) { impl_->call(std::move(call)); }
std::size_t SlackClient::under_way() const { return impl_->under_way(); }

}  // namespace node
