#include "node/demo/harness/phone.h"

#include <exception>
#include <nlohmann/json.hpp>
#include <utility>

#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr std::size_t kPushesShownMax = 20;

}  // namespace

DemoPhone::DemoPhone()
    : responder_(io_, [this](const HttpRequest& request) { return answer(request); }),
      mail_(io_, [this](const std::string& to, const std::string& message) {
        return pass_on({.body = message, .mail = slack::MailEnvelope{.to = to}}).status;
      }) {}

crdt::Result<std::unique_ptr<DemoPhone>> DemoPhone::open() {
  std::unique_ptr<DemoPhone> phone(new DemoPhone());
  phone->responder_.refuse_other_hosts();
  const auto address = phone->responder_.listen();
  if (!address) return address.error();
  phone->url_ = "http://" + *address;
  const auto mail_address = phone->mail_.listen();
  if (!mail_address) return mail_address.error();
  phone->mail_url_ = "smtp://" + *mail_address;
  phone->thread_ = std::thread([&io = phone->io_] { io.run(); });
  return phone;
}

DemoPhone::~DemoPhone() {
  io_.stop();
  if (thread_.joinable()) thread_.join();
}

std::vector<DemoPhone::Push> DemoPhone::pushes() const {
  const std::lock_guard lock(mutex_);
  return {pushes_.begin(), pushes_.end()};
}

void DemoPhone::with_network(const std::function<void(PhoneNetwork&)>& action) {
  const std::lock_guard lock(mutex_);
  action(network_);
}

// Any local program can connect, and the fakes expect what a peer sends.
slack::HttpResult DemoPhone::pass_on(slack::HttpCall call) {
  const int refusal = call.mail ? 554 : 400;
  const std::lock_guard lock(mutex_);
  try {
    return network_.serve(std::move(call), read_clock().wall);
  } catch (const std::exception&) {
    return {refusal};
  }
}

void DemoPhone::dismiss(const std::string& id) {
  const std::lock_guard lock(mutex_);
  std::erase_if(pushes_, [&](const Push& push) { return push.id == id; });
}

// A path that names no fake takes any request.
HttpAnswer DemoPhone::answer(const HttpRequest& request) {
  slack::HttpResult result{200};
  if (!request.origin.empty()) {
    result = {400};
  } else if (request.target.contains(".test/")) {
    result = pass_on(
        {request.target, {{"Authorization", request.authorization}}, request.body, request.method});
  }
  if (result.status == 200) show_push(request);
  HttpAnswer response;
  response.status = result.status;
  response.body = std::move(result.body);
  return response;
}

void DemoPhone::show_push(const HttpRequest& request) {
  constexpr std::string_view kClear = "/clear";
  if (request.method == "PUT" && request.target.ends_with(kClear)) {
    const std::string path = request.target.substr(0, request.target.size() - kClear.size());
    return dismiss(path.substr(path.rfind('/') + 1));
  }
  const nlohmann::json body = slack::parse_json(request.body).value_or(nullptr);
  const nlohmann::json& actions = slack::child(body, "actions");
  if (!actions.is_array() || actions.empty()) return;  // A notice is not shown.
  Push push{slack::string_at(body, "sequence_id"), slack::string_at(body, "topic"),
            slack::string_at(body, "title"), slack::string_at(body, "message"),
            slack::string_at(actions.front(), "url")};
  dismiss(push.id);
  const std::lock_guard lock(mutex_);
  pushes_.push_front(std::move(push));
  if (pushes_.size() > kPushesShownMax) pushes_.pop_back();
}

}  // namespace node::cli
