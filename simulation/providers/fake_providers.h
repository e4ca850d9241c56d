// The paging providers, as their documentation describes them, with their limits and errors.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "crdt/base/instant.h"
#include "slack/runtime/feature/http_call.h"

namespace tests::paging {

struct Request {
  std::size_t peer = 0;
  crdt::Instant time;
  slack::HttpCall call;
  std::string channel{};  // "withdrawal", "receipt" or "registration" for one that is no page.
  std::string to{};
  nlohmann::json fields{};  // Of the JSON or the form.
  bool accepted = false;

  // The path and query of the acknowledgement link.
  [[nodiscard]] std::string link() const;
};

class FakeProviders {
 public:
  // Sets the request's channel, recipient and fields.
  [[nodiscard]] slack::HttpResult serve(Request& request);

  // The tags of Pushover's emergency pushes that still repeat, by receipt: "r1", "r2" and so on.
  std::map<std::string, std::string> ringing;
  std::set<std::string> acknowledged;  // Receipts.

 private:
  [[nodiscard]] slack::HttpResult serve_pushover(Request& request);

  int receipts_ = 0;
};

}  // namespace tests::paging
