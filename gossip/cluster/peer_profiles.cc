#include "gossip/cluster/peer_profiles.h"

#include <string>
#include <utility>

#include "gossip/crypto/secret_fingerprint.h"

namespace gossip {

using crdt::Instant;

Hello PeerProfiles::hello(std::uint64_t head) const {
  const Config& config = self_.config;
  return {kWireVersion,  self_.epoch, head,          self_.name,
          config.suffix, keep_days_,  own_secrets(), config.features};
}

bool PeerProfiles::reconfigure(std::uint64_t signing_fingerprint, std::uint16_t keep_days) {
  if (signing_fingerprint == signing_fingerprint_ && keep_days == keep_days_) return false;
  signing_fingerprint_ = signing_fingerprint;
  keep_days_ = keep_days;
  reconfigured_ = true;
  return true;
}

void PeerProfiles::describe(Instant now, const PublicKey& peer, Linked& linked) const {
  linked.duplicate_identity = duplicated(now, peer);
  if (!reconfigured_) return;
  linked.signing_fingerprint = signing_fingerprint_;
  linked.keep_days = keep_days_;
}

bool PeerProfiles::admits(const PeerConfig& peer, const Hello& hello) {
  const MinimumVersion& minimum = self_.config.minimum_version;
  const bool is_too_old = version_of(hello.features, minimum.feature) < minimum.version;
  if (!std::exchange(peers_[peer.public_key].is_too_old, is_too_old) && is_too_old)
    output_.warn("refused a link with " + peer.name + ": " + minimum.explanation);
  return !is_too_old;
}

void PeerProfiles::on_hello(Instant now, const PeerConfig& peer, const Hello& hello) {
  Profile& profile = peers_[peer.public_key];
  profile.keep_days = hello.keep_days;
  profile.secrets = hello.secrets;
  if (hello.epoch == profile.epoch) return;
  // An epoch that has ended never returns. If one does, both processes are still running.
  if (hello.epoch == profile.previous_epoch) {
    if (!profile.duplicated_at) {
      output_.warn("two processes have the key of " + peer.name +
                   " and keep replacing each other; stop the copy");
    }
    profile.duplicated_at = now;
  }
  profile.previous_epoch = std::exchange(profile.epoch, hello.epoch);
}

void PeerProfiles::warn_about_mismatches(const Link& link, bool in_roster) {
  const Hello& theirs = *link.hello;
  if (!in_roster && theirs.suffix != 0 && theirs.suffix == self_.config.suffix) {
    output_.warn(link.name + " has the same task-number suffix as this peer, " +
                 std::string(1, theirs.suffix) + "; change `letter` on one of them");
  }
  const SecretFingerprints own = own_secrets();
  if (differ(theirs.secrets.signing, own.signing)) {
    output_.warn(link.name +
                 " has a different Slack signing secret; either it or this peer "
                 "will reject Slack's requests");
  }
  if (differ(theirs.secrets.cluster, own.cluster)) {
    output_.warn(
        link.name +
        " has a different cluster secret; copy the same cluster secret file to every peer");
  }
}

void PeerProfiles::on_linked(Instant now, const Link& link, const Linked& linked) {
  // Only the status reports a difference: during a rotation, one peer always changes first.
  if (linked.signing_fingerprint != 0)
    peers_[link.key()].secrets.signing = linked.signing_fingerprint;
  if (linked.keep_days != 0) peers_[link.key()].keep_days = linked.keep_days;
  if (!linked.duplicate_identity) return;
  if (!self_duplicated(now)) {
    output_.warn("another process has this peer's key, according to " + link.name +
                 "; the two disconnect each other, so stop the copy");
  }
  self_duplicated_at_ = now;
}

SecretFingerprints PeerProfiles::own_secrets() const {
  const auto& cluster = self_.config.cluster_secret;
  return {signing_fingerprint_, cluster ? secret_fingerprint(view_of(cluster->bytes)) : 0};
}

bool PeerProfiles::duplicated(Instant now, const PublicKey& peer) const {
  const std::optional<Instant>& at = peers_.get(peer).duplicated_at;
  return at && now - *at < kDuplicateFor;
}

bool PeerProfiles::self_duplicated(Instant now) const {
  return self_duplicated_at_ && now - *self_duplicated_at_ < kDuplicateFor;
}

}  // namespace gossip
