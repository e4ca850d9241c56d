// Acts on the providers' settings when this peer starts, and whenever they change.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "slack/domain/people/oidc_settings.h"
#include "slack/features/paging/send/outboxes.h"
#include "slack/runtime/feature/worker.h"
#include "slack/runtime/work/backoff.h"

namespace slack::paging {

class ProviderSetup final : public work::Worker {
 public:
  ProviderSetup(FeatureContext& context, Outboxes& outboxes)
      : context_(context), outboxes_(outboxes) {}

  [[nodiscard]] work::Prefixes follows() const override;
  bool changed(const work::Change& change) override;
  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  // The first tick publishes the marks.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

 private:
  // See Provider::registration.
  struct Registration {
    std::optional<HttpCall> wanted;  // Absent once it has been made.
    work::Attempts attempts;
  };

  [[nodiscard]] bool adopt_settings();
  void plan_registrations(bool has_new_settings);
  [[nodiscard]] std::optional<crdt::Instant> keep_registered(const Provider& provider,
                                                             Registration& registration);

  FeatureContext& context_;
  Outboxes& outboxes_;
  std::optional<PagingSettings> paging_;
  std::string base_url_;
  std::string registered_url_;
  bool have_sites_changed_ = false;
  std::string oidc_secret_;
  std::optional<crdt::Instant> marks_due_at_;
  std::map<const Provider*, Registration> registrations_;
};

}  // namespace slack::paging
