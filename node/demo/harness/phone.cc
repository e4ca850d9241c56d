#include "node/demo/harness/phone.h"

#include <nlohmann/json.hpp>

#include "node/os/clock.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {
namespace {

constexpr std::size_t kPushesShownMax = 20;
constexpr std::size_t kPostsKeptMax = 10'000;

}  // namespace

DemoPhone::DemoPhone()
    : responder_(io_, [this](const HttpRequest& request) { return answer(request); }) {}

crdt::Result<std::unique_ptr<DemoPhone>> DemoPhone::open() {
  std::unique_ptr<DemoPhone> phone(new DemoPhone());
  phone->responder_.refuse_other_hosts();
  const auto address = phone->responder_.listen();
  if (!address) return address.error();
  phone->url_ = "http://" + *address;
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

std::vector<PhonePost> DemoPhone::posts() const {
  const std::lock_guard lock(mutex_);
  return {posts_.begin(), posts_.end()};
}

void DemoPhone::record(const HttpRequest& request) {
  const std::lock_guard lock(mutex_);
  posts_.push_back({read_clock().wall, request.target, request.body});
  if (posts_.size() > kPostsKeptMax) posts_.pop_front();
}

void DemoPhone::dismiss(const std::string& id) {
  const std::lock_guard lock(mutex_);
  std::erase_if(pushes_, [&](const Push& push) { return push.id == id; });
}

HttpAnswer DemoPhone::answer(const HttpRequest& request) {
  constexpr std::string_view kClear = "/clear";
  HttpAnswer response;
  response.status = 200;
  if (request.method == "PUT" && request.target.ends_with(kClear)) {
    const std::string path = request.target.substr(0, request.target.size() - kClear.size());
    dismiss(path.substr(path.rfind('/') + 1));
    return response;
  }
  const nlohmann::json body = slack::parse_json(request.body).value_or(nullptr);
  const nlohmann::json& actions = slack::child(body, "actions");
  if (!request.origin.empty() || !body.is_object()) {
    response.status = 400;
    return response;
  }
  record(request);
  if (!actions.is_array() || actions.empty()) return response;  // A notice is not shown.
  Push push{slack::string_at(body, "sequence_id"), slack::string_at(body, "topic"),
            slack::string_at(body, "title"), slack::string_at(body, "message"),
            slack::string_at(actions.front(), "url")};
  dismiss(push.id);
  const std::lock_guard lock(mutex_);
  pushes_.push_front(std::move(push));
  if (pushes_.size() > kPushesShownMax) pushes_.pop_back();
  return response;
}

}  // namespace node::cli
