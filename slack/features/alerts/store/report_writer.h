// Stores what senders report in the alerts' own documents.
#pragma once

#include <map>
#include <string>

#include "slack/domain/alert/collect.h"
#include "slack/features/alerts/show/listings.h"

namespace slack::alerts {

// What a delivery says about an alert besides its text.
struct ReportFacts {
  crdt::WallTime time;
  bool is_dated = false;  // The sender has given that time.
  // These are as in ReportPattern.
  std::optional<crdt::WallTime> failing_since{};
  std::vector<std::uint32_t> members{};
  std::uint64_t group_source = 0;
  bool has_group_changed = false;
  SourceKind source = SourceKind::kRepeats;
  std::uint64_t text = 0;
  std::string key{};  // As in AlertDetails.
};

// Writes the records of one delivery's firing alerts.
class ReportWriter {
 public:
  ReportWriter(const Intake& intake, const Payload& payload);

  // `alert` is as the sender reported it. These return false if the store failed.
  [[nodiscard]] bool store(AlertRecord record, const Alert& alert, const Placement& placement,
                           const ReportFacts& facts);
  // Records that another incident shows the alert, which has not been reported again.
  [[nodiscard]] bool move(const AlertRecord& record, const Placement& placement);

 private:
  [[nodiscard]] Listing listing_for(const AlertRecord& record, const Placement& placement,
                                    crdt::WallTime time);
  [[nodiscard]] AlertDetails details_for(const AlertRecord& record, const Alert& alert,
                                         const Placement& placement,
                                         const ReportFacts& facts) const;
  // Sets the listing's pattern. Returns whether the report shows a new failure.
  bool add_pattern(Listing& listing, const AlertRecord& record, const AlertDetails& details,
                   const ReportFacts& facts) const;
  // Returns the closure that this is the first report after, if any.
  [[nodiscard]] std::optional<Closure> closure_overruled_by(const Listing& listing,
                                                            const AlertRecord& record,
                                                            const Placement& placement,
                                                            bool fails_anew) const;

  const Intake& intake_;
  FeatureContext& context_;
  const Payload& payload_;
  IncidentLookup incidents_;
  std::map<ChannelId, std::string> marks_;  // One serves all alerts of the delivery.
};

}  // namespace slack::alerts
