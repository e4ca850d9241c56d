#include "slack/api/listing.h"

#include <algorithm>

#include "crdt/base/number_in.h"
#include "slack/api/inputs.h"
#include "slack/api/render.h"
#include "slack/incident/grammar/verbs.h"
#include "slack/text/unicode.h"

namespace slack::api {

ApiResult<Listing> Listing::parse(const ApiRequest& call) {
  const Inputs in(call, Inputs::Source::kQuery,
                  {"q", "state", "severity", "phase", "lead", "participant", "since", "until",
                   "limit", "after"});
  Listing listing;
  listing.caller_ = call.request.caller;
  const auto state = Inputs::one_of(in["state"], {"open", "resolved", "undeclared", "all"});
  if (state == "open") listing.state_ = IncidentState::kOpen;
  if (state == "resolved") listing.state_ = IncidentState::kResolved;
  if (state == "undeclared") listing.state_ = IncidentState::kUndeclared;
  listing.severity_ = in.severity(in["severity"]);
  listing.phase_ = Inputs::phase(in["phase"]);
  listing.lead_ = in.person(in["lead"]);
  listing.participant_ = in.person(in["participant"]);
  listing.since_ = Inputs::time(in["since"]);
  listing.until_ = Inputs::time(in["until"]);
  const std::string search = in["q"].present() ? casefold(in["q"].text(0, kTitleCharsMax)) : "";
  for (const std::string_view word : grammar::split(search, ' ')) listing.words_.emplace_back(word);
  if (in["limit"].present()) {
    const auto limit = crdt::number_in<std::int64_t>(call.request.query.at("limit")).value_or(0);
    if (limit < 1 || limit > kLimitMax) in["limit"].fail("expected a number from 1 to 200");
    listing.limit_ = static_cast<std::size_t>(limit);
  }
  if (in["after"].present()) {
    listing.position_ = crdt::from_hex(in["after"].text(1, 600));
    if (!listing.position_.starts_with('o')) in["after"].fail("expected the \"next\" of a page");
  }
  if (auto refusal = in.refusal()) return *refusal;
  return listing;
}

bool Listing::matches(const IncidentSummary& summary) const {
  return (!state_ || summary.state == *state_) && (!severity_ || summary.severity == *severity_) &&
         (!phase_ || summary.phase == *phase_) && (!lead_ || summary.lead == *lead_) &&
         (!participant_ || has_name(summary.participants, *participant_)) &&
         (!since_ || summary.started >= *since_) && (!until_ || summary.started < *until_);
}

bool Listing::read(IncidentIndex& index, const AppSettings& app) {
  using Range = IncidentIndex::Range;
  if (!version_) version_ = index.version();
  const Range range = !state_                          ? Range::kAll
                      : state_ == IncidentState::kOpen ? Range::kOpen
                                                       : Range::kNotOpen;
  std::size_t count = 0;
  index.scan(range, std::string(position_), [&](const IndexEntry& entry) {
    const auto occurs = [&](const std::string& word) {
      return entry.search_text.find(word) != std::string_view::npos;
    };
    if (std::ranges::all_of(words_, occurs)) {
      IncidentSummary summary = entry.summary();
      if (matches(summary) && may_see(caller_, summary, app)) {
        has_more_ = found_.size() == limit_;
        if (has_more_) return false;
        found_.emplace_back(entry.name, std::move(summary));
        last_found_ = entry.key;
      }
    }
    if (++count == kEntriesPerSlice) position_ = entry.key;
    return count < kEntriesPerSlice;
  });
  return has_more_ || count < kEntriesPerSlice;
}

RouteResponse Listing::response(FeatureContext& context, const Settings& settings,
                                bool partial) const {
  Renderer render(context, settings);
  nlohmann::json incidents = nlohmann::json::array();
  for (const auto& [id, summary] : found_) incidents.push_back(render.summary(id, summary));
  return json_response(
      {{"incidents", std::move(incidents)},
       {"next", has_more_ ? nlohmann::json(crdt::to_hex(last_found_)) : nlohmann::json()},
       {"partial", partial},
       {"version", version_text(version_.value_or(0))}});
}

}  // namespace slack::api
