maintenance: {upgrade: null}
