// One request for a page of incidents. It reads the index in slices, between other requests.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "slack/api/call.h"
#include "slack/api/index/index.h"

namespace slack::api {

class Listing {
 public:
  static constexpr std::int64_t kLimitMax = 200;
  static constexpr std::size_t kEntriesPerSlice = 10'000;  // A few milliseconds.

  // Reads the filters from the query.
  [[nodiscard]] static ApiResult<Listing> parse(const ApiRequest& call);

  // Reads one slice. Returns whether the page is complete.
  [[nodiscard]] bool read(IncidentIndex& index, const AppSettings& app);
  // REQUIRES that read() has returned true.
  [[nodiscard]] RouteResponse response(FeatureContext& context, const Settings& settings,
                                       bool partial) const;

 private:
  [[nodiscard]] bool matches(const IncidentSummary& summary) const;

  Caller caller_;
  std::optional<IncidentState> state_;
  std::optional<std::string> severity_;
  std::optional<std::string> phase_;
  std::optional<std::string> lead_;
  std::optional<std::string> participant_;
  std::optional<crdt::WallTime> since_;
  std::optional<crdt::WallTime> until_;
  std::vector<std::string> words_;  // Case-folded.
  std::size_t limit_ = 50;

  std::optional<std::uint64_t> version_;  // Of the index before the first slice.
  std::string position_;                  // The key of the last entry read.
  std::string last_found_;                // The key of the last entry in found_.
  bool has_more_ = false;
  std::vector<std::pair<std::string, IncidentSummary>> found_;
};

}  // namespace slack::api
