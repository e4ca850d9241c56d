#include "node/net/web_client.h"

#include <boost/asio/post.hpp>
#include <cstdint>
#include <map>
#include <utility>

#include "node/net/curl_multi.h"
#include "node/net/curl_transfer.h"
#include "node/net/tcp.h"

namespace node {

class WebClient::Impl {
 public:
  Impl(boost::asio::io_context& io, Options options)
      : io_(io),
        options_(std::move(options)),
        multi_(io, options_.active_max, options_.may_connect, [this](CURL* easy, CURLcode code) {
          const CallId id = active_.at(easy);
          if (multi_.forbidden(easy)) {
            return complete(id, WebFailure{WebFailure::Kind::kForbidden, "forbidden address"});
          }
          complete(id, calls_.at(id).transfer->finish(code));
        }) {}

  ~Impl() {
    for (const auto& [easy, id] : active_) multi_.remove(easy);
  }

  void send(WebRequest request, OnResult on_result) {
    if (const auto valid = validate(request); !valid) {
      return reject({WebFailure::Kind::kInvalid, valid.error().message}, std::move(on_result));
    }
    if (calls_.size() >= options_.active_max + options_.queued_max) {
      return reject({WebFailure::Kind::kQueueFull, "too many calls are waiting"},
                    std::move(on_result));
    }
    const CallId id = ++last_submitted_;
    if (request.on_data && !request.bounded_stream) {
      request.on_data = [this, id, on_data = std::move(request.on_data)](std::string_view piece) {
        const bool proceed = on_data(piece);
        restart_timeout(id);
        return proceed;
      };
    }
    calls_.emplace(id, Call{std::move(request), std::move(on_result), Timer(io_.get_executor())});
    restart_timeout(id);
    start_queued();
  }

  [[nodiscard]] std::size_t pending() const { return calls_.size(); }

 private:
  using CallId = std::uint64_t;

  struct Call {
    WebRequest request;
    OnResult on_result;
    Timer timer;
    std::unique_ptr<CurlTransfer> transfer;  // Null while the call is queued.
  };

  void reject(WebFailure failure, OnResult on_result) {
    boost::asio::post(io_, [failure = std::move(failure), on_result = std::move(on_result)] {
      on_result(failure);
    });
  }

  void restart_timeout(CallId id) {
    Call& call = calls_.at(id);
    call.timer.expires_after(call.request.timeout);
    call.timer.async_wait([this, id, due = call.timer.expiry()](boost::system::error_code error) {
      // The call may have ended, or received data, after this handler was queued.
      if (error || !calls_.contains(id) || calls_.at(id).timer.expiry() != due) return;
      const auto& transfer = calls_.at(id).transfer;
      const auto kind = transfer != nullptr && transfer->has_sent()
                            ? WebFailure::Kind::kTimeout
                            : WebFailure::Kind::kNotConnected;
      complete(id, WebFailure{kind, "no answer in time"});
    });
  }

  void start_queued() {
    auto next = calls_.upper_bound(last_started_);
    for (; next != calls_.end() && active_.size() < options_.active_max; ++next) {
      auto& [id, call] = *next;
      last_started_ = id;
      call.transfer = std::make_unique<CurlTransfer>(call.request, options_.proxy, options_.trust);
      active_.emplace(call.transfer->handle(), id);
      multi_.add(call.transfer->handle());
    }
  }

  void complete(CallId id, WebResult result) {
    const auto entry = calls_.extract(id);
    const Call& call = entry.mapped();
    if (call.transfer != nullptr) {
      multi_.remove(call.transfer->handle());
      active_.erase(call.transfer->handle());
    }
    start_queued();
    call.on_result(std::move(result));
  }

  boost::asio::io_context& io_;
  const Options options_;
  CurlMulti multi_;
  std::map<CallId, Call> calls_;  // Calls with an id above last_started_ are queued.
  std::map<CURL*, CallId> active_;
  CallId last_submitted_ = 0;
  CallId last_started_ = 0;
};

WebClient::WebClient(boost::asio::io_context& io, Options options)
    : impl_(std::make_unique<Impl>(io, std::move(options))) {}

WebClient::~WebClient() = default;

void WebClient::send(WebRequest request, OnResult on_result) {
  impl_->send(std::move(request), std::move(on_result));
}

std::size_t WebClient::pending() const { return impl_->pending(); }

}  // namespace node
