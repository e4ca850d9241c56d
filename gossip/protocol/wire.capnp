# What peers say to each other beside the changes themselves (gossip/protocol/change_wire.h). gossip/protocol/wire.h
# encodes and judges it; gossip/protocol/message.h explains it.
#
# Rule     a field or message of version 1 keeps its number and meaning for ever; new ones are added
#          behind, and unknown ones are ignored.
# Shape    fragments and vectors travel as the bytes that crdt/codec/codec.h makes of them.

@0xb1f4d0c2a7e35968;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("gossip::wire");

struct Cursor {
  run @0 :UInt64;
  seq @1 :UInt64;
}

struct Record {
  key @0 :Data;
  value @1 :Data;
}

struct DocumentHash {
  key @0 :Data;
  hash @1 :UInt64;  # Of its context.
}

struct DocumentContext {
  key @0 :Data;
  context @1 :Data;
}

struct Feature {
  name @0 :Data;
  version @1 :UInt16;
}

struct News {
  member @0 :UInt64;
  incarnation @1 :UInt64;  # Not 0.
  by @2 :UInt64;
  state @3 :UInt8;  # 0 alive, 1 suspect, 2 dead.
  ready @4 :Bool;
  features @5 :List(Feature);  # Absent: unknown to the sender.
}

struct Message {
  union {
    hello :group {
      version @0 :UInt16;
      run @1 :UInt64;
      head @2 :UInt64;
      name @3 :Data;
      letter @36 :UInt8;  # 'a' to 'z'; 0 where it was not said.
      keepDays @39 :UInt16;  # 0 where it was not said.
      signingMark @53 :UInt64;  # 0 where it was not said.
      clusterMark @54 :UInt64;  # 0 where it was not said.
      features @61 :List(Feature);  # Absent: none.
    }
    resume :group {
      scan @4 :UInt32;
      cursor @5 :Cursor;
      offersMax @37 :UInt8;  # 0: one.
      holds @40 :UInt64;  # 0: not said.
      items @49 :UInt32;  # 0: not said.
      bareSymbols @52 :Bool;  # Understood in a survey.
      takesMissed @58 :Bool;
    }
    linked :group {
      runs @6 :List(UInt64);
      catchingUp @26 :Bool;
      feed @41 :UInt8;  # 0 all, 1 branches, 2 grafted.
      doubled @55 :Bool;
      signingMark @63 :UInt64;  # Replaces that of hello, unless it is 0.
    }
    offer :group {
      scan @7 :UInt32;
      from @8 :UInt64;
      to @9 :UInt64;
      tail @10 :Bool;
      sources @11 :List(Cursor);
      documents @12 :List(DocumentHash);
      records @13 :List(Data);
    }
    expand :group {
      scan @14 :UInt32;
      from @38 :UInt64;  # Not said where offers come one at a time.
    }
    resolved :group {
      scan @15 :UInt32;
      to @16 :UInt64;
    }
    want :group {
      documents @17 :List(DocumentContext);
      records @18 :List(Data);
      storedFour @50 :Bool;  # Retired: as stores up to format 4 held them.
      stored @56 :Bool;  # Whole documents may come as they are stored.
    }
    fragment :group {
      key @19 :Data;
      index @20 :UInt32;
      last @21 :Bool;
      bytes @22 :Data;
      storedFour @51 :Bool;  # Retired, too.
      stored @57 :Bool;  # Said only to who said so.
      missed @59 :Bool;  # The same.
    }
    records :group {
      records @23 :List(Record);
      missed @60 :Bool;  # Said only to who said so.
    }
    ping @24 :Void;
    pong @25 :Void;
    lacking :group {
      documents @27 :List(Data);
      records @28 :List(Data);
    }
    swim :group {
      kind @29 :UInt8;  # 0 probe, 1 ack, 2 probe for, 3 nack, 4 news, 5 view.
      number @30 :UInt32;
      target @31 :UInt64;
      incarnation @32 :UInt64;  # Not 0.
      ready @33 :Bool;
      view @34 :UInt32;
      news @35 :List(News);
      featureView @62 :UInt32;  # 0: not sent.
      clock @64 :UInt64;  # The sender's wall clock in Unix milliseconds. 0: not sent.
    }
    inquiry :group {
      origin @42 :UInt64;
      number @43 :UInt32;
      seq @44 :UInt64;
    }
    holding :group {
      origin @45 :UInt64;
      number @46 :UInt32;
      head @47 :UInt64;
      members @48 :List(UInt64);
    }
  }
}
