// A team with every paging provider, in virtual time.
//
// The fake providers refuse what the documentation of ntfy, Pushover, Twilio and PagerDuty says
// they refuse.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/node/replica/alerts/desk.h"

namespace tests::paging {

using namespace std::chrono_literals;
using nlohmann::json;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;
using testing::UnorderedElementsAre;

struct Request {
  std::size_t peer = 0;
  crdt::Instant time;
  slack::HttpCall call;
  std::string channel{};  // "withdrawal" or "receipt" for a request that is no page.
  std::string to{};
  json fields{};  // Of the JSON or the form.
  bool accepted = false;

  // The path and query of the acknowledgement link.
  [[nodiscard]] std::string link() const;
};

class Pager : public alerts::Desk {
 public:
  // Applies the policy "checkout": Ann (U1), and after a minute Bob (U2). Each has one ntfy topic.
  // Critical alerts page it.
  explicit Pager(const json& more = json::object(),
                 const std::function<void(slack::AppSettings&)>& configure = {});

  // Returns the response.
  json apply(const json& file);
  // Lets time pass, and answers the peers' requests.
  void wait(std::chrono::milliseconds time);
  // Delivers a critical alert, and returns the path of its incident. No time passes afterwards.
  std::string fire(const std::string& group = "checkout", std::size_t peer = 0,
                   const json& labels = json::object());

  // "<channel> <recipient>" for each page that a provider has accepted.
  [[nodiscard]] std::vector<std::string> received() const;
  [[nodiscard]] const Request& last(const std::string& channel) const;
  // What `doctor` and the console show under this code, if it is a problem.
  [[nodiscard]] std::string warning(const std::string& code);
  // The peer that sends while nothing fails.
  [[nodiscard]] std::size_t owner();

  // Requests without credentials on the Slack listener.
  node::HttpReply open(const std::string& method, const std::string& target, std::size_t peer = 0);
  node::HttpReply from_twilio(const std::string& target,
                              const std::map<std::string, std::string>& form, std::size_t peer = 0,
                              const std::string& auth_token = "twilio-token");

  // Returns a result to replace the provider's. One with the status 0 arrives after the timeout.
  std::function<std::optional<slack::HttpResult>(const Request&)> fault;
  std::function<slack::HttpResult(const slack::HttpCall&)> identity_provider;  // At id.test.
  bool pushover_acknowledged = false;
  std::vector<Request> requests;

 private:
  void take(std::size_t peer, const node::PostCall& call);
  [[nodiscard]] slack::HttpResult serve(Request& request) const;

  std::size_t seen_ = 0;
  std::multimap<crdt::Instant, std::pair<std::size_t, node::PostAnswer>> answers_;
};

}  // namespace tests::paging
