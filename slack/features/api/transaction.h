// Carries out one API write on a Draft, at most once per Idempotency-Key.
//
// The upper half of the request id is a hash of the caller and the key, and the lower half one of
// the request itself. Any peer thus recognizes a retry, and a key that is used for something else.
#pragma once

#include <chrono>
#include <functional>
#include <optional>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/features/api/call.h"

namespace slack::api {

inline constexpr std::chrono::hours kIdempotencyWindow{24};

class ApiTransaction {
 public:
  // Makes the changes, or refuses the draft, or returns a response to send instead.
  using Write = std::function<std::optional<RouteResponse>(Draft&)>;

  // The call must outlive the transaction.
  explicit ApiTransaction(const ApiRequest& call);

  [[nodiscard]] const crdt::RequestId& request() const { return request_; }

  // Call it before run(). Resolving the incident then also closes the alerts that ring.
  void confirm_if(bool is_confirmed) { is_confirmed_ = is_confirmed; }

  // Returns the response for a failure. `write` is skipped if the request has been handled.
  // Only typed clock times need `sender_offset`.
  [[nodiscard]] std::optional<RouteResponse> run(const LoadedIncident& incident, const Write& write,
                                                 OffsetAt sender_offset = {});

  // These REQUIRE a successful run().
  [[nodiscard]] bool changed() const { return changed_; }
  [[nodiscard]] const Reply& reply() const { return reply_; }
  [[nodiscard]] const std::vector<Offer>& offers() const { return offers_; }  // Of the remarks.
  // The incident as it is now, the task with the id `task`, and the draft's remarks.
  [[nodiscard]] RouteResponse result(int status, std::string_view task = {}) const;
  // Adds the header that marks a retry.
  [[nodiscard]] RouteResponse finish(RouteResponse response) const;

 private:
  [[nodiscard]] std::optional<RouteResponse> find_earlier(const LoadedIncident& incident);
  [[nodiscard]] std::optional<RouteResponse> check_and_commit(Draft& draft);

  const ApiRequest& call_;
  crdt::WallTime time_;
  crdt::RequestId request_;
  ChannelId id_;
  bool is_confirmed_ = false;
  bool replayed_ = false;
  bool changed_ = false;
  std::vector<std::string> remarks_;  // Markup.
  std::vector<Offer> offers_;
  Reply reply_;
};

}  // namespace slack::api
