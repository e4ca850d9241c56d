// Edits a followed users.json and its pictures during a run, and checks the pairs of its users.
//
// Half of the runs with personas have it. Its edits are drawn from the seed. Its users never
// consent, so they are separate from those of the persona workload.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "simulation/check/persona_listing.h"
#include "simulation/cluster/affected_documents.h"
#include "simulation/cluster/cluster.h"
#include "simulation/core/coverage.h"
#include "simulation/core/failure.h"
#include "simulation/core/random_stream.h"

namespace simulation {

class FollowWorkload {
 public:
  using Pass = std::function<void(Duration)>;

  FollowWorkload(const Options& options, Cluster& cluster, Scheduler& scheduler, Coverage& coverage)
      : options_(options), cluster_(cluster), scheduler_(scheduler), coverage_(coverage) {}

  [[nodiscard]] static bool runs_in(const Options& options);

  void schedule();
  // No part of a broken file may ever be stored.
  [[nodiscard]] std::optional<Failure> check_peer(NodeIndex node);
  // On the healed cluster, the pairs must equal the file, and an operator's pair must be kept
  // unless a change to its user was lost. Then it empties the file, which must remove its users.
  [[nodiscard]] std::optional<Failure> audit(const Pass& pass, const AffectedDocuments& affected);

 private:
  // The second half of a Look is the key of an object.
  using File = std::map<std::string, std::map<std::string, Look>>;  // By user and emoji.

  void edit();
  void publish(bool broken);
  void replace_picture(const std::string& key);
  // Repeats the request until it is answered with 200 or 404.
  void operate(const std::string& method, const std::string& target, const std::string& body,
               const std::function<void(const std::string&)>& then);
  // Waits until a listing has no difference from the file. Returns the last one otherwise.
  [[nodiscard]] std::string await_file(const Pass& pass, bool needs_own_pair);
  [[nodiscard]] std::string difference(PersonaListing listing, bool needs_own_pair) const;

  const Options& options_;
  Cluster& cluster_;
  Scheduler& scheduler_;
  Coverage& coverage_;
  RandomStream random_{options_.seed, "followed file"};
  File file_;
  std::map<std::string, std::string> picture_labels_;  // By key.
  PictureLabels labels_;
  std::uint64_t drawn_ = 0;
  bool published_broken_ = false;
  std::uint64_t open_ = 0;  // Requests in progress.
};

}  // namespace simulation
